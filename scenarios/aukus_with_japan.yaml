# Claims: C091, C094, C106, C107
title: AUKUS with Japan
question: What if Japan were asked to join AUKUS?
subject: minilaterals.Japan
label: Japan in AUKUS
sentence: >-
  In 2028 Japan is invited into AUKUS, the partnership of Australia, Britain and the United States, and from 2030
  shared technology strengthens the forces of Australia and Japan.
events:
  2028: Japan is invited
  2030: shared technology begins to arrive
group: Networks and dialogue
description: >-
  Japan is invited into AUKUS in 2028, and accepts if that raises its utility. From 2030 shared technology raises
  Australian and Japanese military capability over ten years, even if Japan stays out. The size of this gain is an
  assumption.
extends: status_quo
policies:
  - {id: work, type: institution, start: 2028, institution: aukus, invite: [JPN]}
  - {id: technology, type: arms_and_technology, start: 2030, countries: [AUS, JPN], change: 0.1, years: 10}
