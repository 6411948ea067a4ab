# Claims: C001, C034, C042, C046
title: A pact after a crisis
question: What if an Asian NATO were offered only after a serious crisis?
label: A pact after a crisis
sentence: >-
  The United States offers Australia, Japan and the Philippines a defence pact only after a serious crisis or a war in
  the South China Sea.
events: {}
group: Pacts
description: >-
  The pact of the core four waits for a crisis. It is offered from the year after the first serious crisis or war in the
  South China Sea, and never in a run that has none. Compare with asian_nato, which offers it in 2027.
extends: status_quo
policies:
  - id: pact
    type: formal_pact
    when: serious_crisis.south_china_sea
    invited: [AUS, JPN, PHL]
    minimum: 2
    preparedness: 0.6
