title: The disputed parameters, one at a time
question: Which disputed parameters determine whether a pact forms, and what it does?
description: >-
  Each parameter is varied over its range in the evidence while the others listed stay at their central values. There
  are three scenarios: no pact, a pact on offer (does it form?) and one that all join (what does it do?). All other
  parameters are drawn at random, with the same draws at every point.
claims: [C001, C034, C047]
base:
  - status_quo
  - asian_nato
  - extends: asian_nato
    name: pact_in_force
    title: The pact in force
    policies:
      - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], minimum: 2, preparedness: 0.6, in_force: true}
uncertainties:
  parameters.heed: evidence
  parameters.yield_price: evidence
  parameters.deterrence: evidence
  parameters.provocation: evidence
  parameters.pact_anger: evidence
  parameters.informal: evidence
  parameters.readiness: evidence
  parameters.home: evidence
  parameters.war_cost: evidence
  parameters.treaty_exit: evidence
  parameters.lesson: evidence
  parameters.america_first_wins: evidence
design: {type: one_at_a_time, levels: 5}
replicates: 400
outcomes:
  - pact_in_force.ten_years
  - side.end
  - margin.mean
  - flashpoint_deterrence.mean
  - hazard.mean
  - wars.sum
  - expected_wars.sum
  - trust.mean
  - trade_loss.mean
