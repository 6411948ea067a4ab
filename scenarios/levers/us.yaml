title: What Washington can do
description: >-
  Tariffs, troops, forces committed to the region, reassurance of China and of allies, dialogue, and whether to offer a
  pact to Australia, Japan, South Korea and the Philippines: on which terms, and with or without free trade for its
  members. A value of 0 leaves the scenario unchanged.
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, KOR, PHL], quorum: 3, minimum: 2, preparedness: 0.6}
  - {id: us_duties, type: tariff, start: 2027, change: 0}
  - {id: us_members, type: tariff, rate: 0, exclusive: true, while: member, announced: true}
  - {id: us_troops, type: troop_change, start: 2027, change: 0}
  - {id: us_forces, type: commitment, start: 2027, change: 0}
  - {id: us_reassurance, type: reassurance, start: 2027, challenger: 0, allies: 0}
  - {id: us_dialogue, type: dialogue, start: 2027, strength: 0}
levers:
  policies.pact: [off, on]
  policies.pact.quorum: {low: 2, high: 4, step: 1, label: pact quorum}
  policies.pact.duty: {values: [consult, article 5, full], label: pact duty}
  policies.us_members: {values: [off, on], label: no tariffs for members}
  policies.us_duties.change: {low: -10, high: 15, step: 5, label: rise in tariffs}
  policies.us_troops.change: {low: -0.5, high: 0.5, step: 0.25, label: change in troops abroad}
  policies.us_forces.change: {low: -0.2, high: 0.2, step: 0.1, label: change in forces for the region}
  policies.us_reassurance.challenger: {low: 0, high: 0.4, step: 0.1, label: reassurance of China}
  policies.us_reassurance.allies: {low: 0, high: 0.1, step: 0.05, label: reassurance of allies}
  policies.us_dialogue.strength: {low: 0, high: 0.3, step: 0.1, label: cut in crisis hazard from dialogue}
