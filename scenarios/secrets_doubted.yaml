# Claims: C107
title: Doubted secrets
question: What if Australia doubted that Japan keeps secrets?
subject: minilaterals.Japan
label: Doubted secrets
sentence: >-
  In 2028 Japan is invited into AUKUS, which shares technology from 2030, but Australia doubts that secrets
  are safe there.
events:
  2028: Japan is invited
  2030: shared technology begins to arrive
group: Networks and dialogue
description: >-
  Japan is invited into AUKUS, but Australia doubts that secrets are safe there (The Economist). The model has no
  intelligence, so a mistrust of 0.5 between the two stands for the doubt. That size is an assumption. The doubt can
  keep Japan out, but does not withhold the technology. Try:
  pactsim compare aukus_with_japan secrets_doubted --outcome minilaterals --country Japan
extends: aukus_with_japan
countries:
  JPN: {mistrust: {AUS: 0.5}}
