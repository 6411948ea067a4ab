# Claims: C008, C028, C031
title: Dialogue first
question: What if Washington put talks with Beijing first, and cut its tariffs on Asia?
subject: crises
label: Talks first
sentence: >-
  From 2027 talks are held about every place where war threatens, and the United States reassures China and lowers its
  tariffs on the region by 5 points.
events:
  2027: talks begin and tariffs fall
group: Networks and dialogue
description: >-
  Diplomacy comes before deterrence (Rust). From 2027 there is dialogue at every flashpoint, the US reassures China on
  the terms of 1979, and tariffs fall by 5 percentage points. The effect of dialogue on the crisis hazard is an
  assumption, so vary its strength.
extends: status_quo
policies:
  - {id: dialogue, type: dialogue, start: 2027, strength: 0.25}
  - {id: reassurance, type: reassurance, start: 2027, challenger: 0.25}
  - {id: tariffs, type: tariff, start: 2027, change: -5}
