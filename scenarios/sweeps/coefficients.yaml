title: Twenty-five coefficients at once
question: Which coefficients determine the outcomes under a pact, alone and in interaction?
description: >-
  A Sobol' design over 25 coefficients, each within its range in the evidence, if all join the pact. It estimates main
  effects and interactions. It has 13,312 points; --points 16 gives a first look.
  Each point has 40 runs because Monte Carlo noise matters more than the number of points.
claims: [C001, C034, C047, C048]
base:
  extends: asian_nato
  name: pact_in_force
  title: The pact in force
  policies:
    - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], minimum: 2, preparedness: 0.6, in_force: true}
uncertainties:
  parameters.appetite: evidence
  parameters.arming: evidence
  parameters.deterrence: evidence
  parameters.goodwill: evidence
  parameters.heed: evidence
  parameters.home: evidence
  parameters.informal: evidence
  parameters.market: evidence
  parameters.order: evidence
  parameters.pact_anger: evidence
  parameters.pact_price: evidence
  parameters.provocation: evidence
  parameters.punish: evidence
  parameters.readiness: evidence
  parameters.stake: evidence
  parameters.step: evidence
  parameters.tradition: evidence
  parameters.treaty_exit: evidence
  parameters.yield_price: evidence
  parameters.alarm: evidence
  parameters.america_first_wins: evidence
  parameters.faith: evidence
  parameters.lesson: evidence
  parameters.recovery: evidence
  parameters.war_cost: evidence
design: {type: sobol, points: 256}
replicates: 40
outcomes:
  - hub_side.end
  - challenger_side.end
  - side.end
  - margin.mean
  - flashpoint_deterrence.mean
  - deterrence.mean
  - hazard.mean
  - wars.sum
  - expected_wars.sum
  - trust.mean
  - trade_loss.mean
  - effort.mean
  - nuclear.end
  - polarisation.mean
