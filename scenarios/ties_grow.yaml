# Claims: C041, C046, C150
title: Ties grow by one step
question: What if security ties across Asia grew a little, without any grand design?
subject: defenders_prevail
label: Ties grow by one step
sentence: From 2027 all countries but Taiwan may work a little more closely with each other on security, with no treaty.
events:
  2027: ties begin to grow
group: Networks and dialogue
description: >-
  Security ties grow a little across the region, without a treaty (Jimbo). From 2027 every country but Taiwan may deepen
  its tie with each of the others by 0.08, on a scale from 0 to 1, and does so if that raises its utility. The size is an
  assumption, close to the pace of defence agreements in the 1990s. ties_keep_growing repeats this step, and network_alone
  deepens a few ties much more.
extends: status_quo
policies:
  - {id: mesh, type: minilateral, start: 2027, members: [AUS, IDN, IND, JPN, KOR, MYS, NZL, PHL, SGP, THA, VNM], depth: 0.08}
