# To repeat this sweep, run: pactsim sweep sweep.yaml
# If the study used --evidence, pass the same folder again.
title: Sweep of old
levers:
  policies.low.rate: [0, 0.5]
design: {type: grid}
replicates: 2
seed: 2026
base:
- name: old
  title: old
  description: ''
  horizon: {start: 2026, end: 2032}
  step: 1.0
  replicates: 2
  seed: 2026
  draws: prior
  include: [AUS, IDN, IND, JPN, KOR, MYS, NZL, PHL, SGP, THA, TWN, VNM]
  countries:
    JPN:
      export_share_challenger: 0.3
      mistrust: {KOR: 0.1}
    KOR:
      mistrust: {JPN: 0.9}
  policies:
  - type: formal_pact
    id: pact
    start: 2027
    invited: [AUS, JPN, PHL]
    quorum: 3
    minimum: 2
    preparedness: 0.6
    defends: []
    in_force: false
    led: true
  - type: tariff
    id: low
    start: 2027
    rate: 0.5
    coverage: 1.0
    countries: [IND]
    exempt: {}
  - type: tariff
    id: friends
    start: 2027
    change: 25.0
    coverage: 1.0
    countries: [JPN]
    exempt: {ally: 1.0}
  - type: tariff
    id: cars
    start: 2027
    change: 50.0
    coverage: 0.3
    countries: [KOR]
    exempt: {}
  - type: tariff
    id: chips
    start: 2027
    change: 50.0
    coverage: 0.3
    countries: [KOR]
    exempt: {}
  - {type: coercion, id: first, start: 2027, end: 2031, strength: 5.0}
  - {type: coercion, id: second, start: 2030, strength: 6.0}
  - {type: embargo, start: 2027, when: defence_spending < 0.02, share: 0.1}
