# To repeat this sweep, run: pactsim sweep sweep.yaml
# If the study used --evidence, pass the same folder again.
# Format 3
# Checksum 257a031b
title: Sweep of old
levers:
  policies.mild.strength: [1, 4]
design: {type: grid}
replicates: 2
seed: 2026
base:
- name: old
  title: old
  description: ''
  horizon: {start: 2026, end: 2033}
  step: 1.0
  replicates: 2
  seed: 2026
  draws: prior
  include: [AUS, IDN, IND, JPN, KOR, MYS, NZL, SGP, THA, TWN, VNM]
  flashpoints:
    south_china_sea:
      claims: {VNM: 0.9}
  policies:
  - {type: coercion, id: mild, start: 2027, strength: 2.0}
  - {type: coercion, id: harsh, start: 2027, when: year >= 2029, strength: 3.0}
  - type: embargo
    start: 2027
    countries: [AUS, JPN]
    share: 0.3
  - {type: embargo, start: 2027, share: 0.1}
  - type: embargo
    start: 2029
    end: 2030
    countries: [JPN]
    share: 0.5
  - {type: set_parameter, id: slump, start: 2030, parameter: powers.CHN.gdp, value: 15000.0}
  - type: formal_pact
    id: pact
    start: 2027
    invited: [AUS, JPN, PHL]
    minimum: 2
    defends: []
    in_force: false
    led: true
  - type: tariff
    id: drifters
    start: 2027
    while: posture != ally
    change: 25.0
    coverage: 1.0
    exempt: {}
  - type: tariff
    id: wartime
    start: 2027
    when: war.KOR
    change: 5.0
    coverage: 1.0
    exempt: {}
