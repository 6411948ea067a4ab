title: Retreat, with a pact and without
question: Can a pact hold the region together while the US withdraws, and under which conditions?
description: >-
  A US retreat with and without a pact that all join. The levers are the cuts in US commitment and troops. The uncertainties
  include the pact's preparedness, how fast trust is lost and regained, the effect of deterrence and China's reaction.
claims: [C115, C123, C126, C130]
base:
  - us_retreat
  - extends: us_retreat
    name: retreat_with_pact
    title: Retreat with a pact
    policies:
      - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], in_force: true}
levers:
  policies.commitment.change: {low: -0.8, high: 0}
  policies.troops.change: {low: -1, high: 0}
uncertainties:
  parameters.pact_preparedness: evidence
  parameters.trust_loss: evidence
  parameters.recovery: evidence
  parameters.deterrence: evidence
  parameters.provocation: evidence
  parameters.yield_price: evidence
  parameters.appetite: evidence
  parameters.lesson: evidence
design: {type: latin_hypercube, points: 500}
replicates: 20
at: [2030, 2035, 2040]
outcomes:
  - members.end
  - hub_side.end
  - challenger_side.end
  - side.end
  - margin.mean
  - flashpoint_deterrence.mean
  - hazard.mean
  - wars.sum
  - expected_wars.sum
  - trust.mean
  - effort.mean
  - nuclear.end
