# Claims: C041, C042, C045, C046
title: A pact after deepening
question: What if an Asian NATO came only after years of closer ties?
label: An Asian NATO, later
sentence: >-
  From 2027 Asian countries are asked to work together more closely, and only in 2033 does the United States offer
  Australia, Japan and the Philippines a defence pact.
events:
  2027: the partnerships are deepened
  2033: the pact is offered
group: Pacts
description: >-
  The network comes first, then the treaty. From 2027 minilateral cooperation deepens and the US reassures its allies.
  The pact of the core four is not offered until 2033.
  Jimbo warns against haste. Compare with asian_nato, which offers it at once.
extends: deepen_the_network
policies:
  - {id: pact, type: formal_pact, start: 2033, invited: [AUS, JPN, PHL], minimum: 2, preparedness: 0.6}
