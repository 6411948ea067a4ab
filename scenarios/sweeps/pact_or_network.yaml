title: A pact or a deeper network
question: Under which assumptions does a pact beat a deeper network?
description: >-
  The debate between Jimbo and Ratner. A pact in force is compared with a deeper network in the same runs, over the
  ranges of three coefficients that nothing measures: China's probing of a new pact, the alienation of partners outside
  it, and China's anger at it. Ratner's view is the point where all three are 0. Jimbo's has probing 1 and alienation 0.3.
claims: [C033, C042, C043, C044, C045, C047, C048]
base:
  - extends: network_alone
    name: deepen_the_network  # scripts may select its rows by this name
    title: The network alone
  - extends: asian_nato
    name: pact_in_force
    title: The pact in force
    policies:
      - {id: pact, in_force: true}
uncertainties:
  parameters.pact_probing: [0, 0.5, 1, 2]
  parameters.pact_alienation: [0, 0.3, 0.6]
  parameters.pact_anger: [0, 0.4, 1.2]
design: {type: grid}
replicates: 100
outcomes: [hazard.mean, flashpoint_deterrence.mean]
