# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- ID
- --author NAME
- --why
- '--replicates, --runs, --worlds N [default: 1000]'
- '--seed S [default: 2026]'
- '--results DIR [default: results]'
- '--workers N [default: one per core]'
- --no-figures
- --json
- '--evidence DIR [default: built-in]'
- -h, --help
- --replicates from 2 to 20000
- --seed from 0 to 4294967295
- --workers from 1 to 1024
pactsim claims C011 C015 --replicates 4 --workers 1 --no-figures --json:
  exit: 2
  names: ['/tmp/wt/model/scenarios/claims/economist.yaml:98:64', C108.without.countries.JPN.import_dependence, '/tmp/wt/model/scenarios/claims/rust.yaml:258:66',
    'C029.with.policies[0].change']
pactsim claims C011 C015 --replicates 4 --workers 1 --no-figures --results plain:
  exit: 2
  names: ['/tmp/wt/model/scenarios/claims/economist.yaml:98:64', C108.without.countries.JPN.import_dependence, '/tmp/wt/model/scenarios/claims/rust.yaml:258:66',
    'C029.with.policies[0].change']
pactsim claims C015 --why --json:
  exit: 2
  names: ['/tmp/wt/model/scenarios/claims/economist.yaml:98:64', C108.without.countries.JPN.import_dependence, '/tmp/wt/model/scenarios/claims/rust.yaml:258:66',
    'C029.with.policies[0].change']
pactsim claims C999:
  exit: 2
  names: ['/tmp/wt/model/scenarios/claims/economist.yaml:98:64', C108.without.countries.JPN.import_dependence, '/tmp/wt/model/scenarios/claims/rust.yaml:258:66',
    'C029.with.policies[0].change']
pactsim claims --author ratnr:
  exit: 2
  names: ['/tmp/wt/model/scenarios/claims/economist.yaml:98:64', C108.without.countries.JPN.import_dependence, '/tmp/wt/model/scenarios/claims/rust.yaml:258:66',
    'C029.with.policies[0].change']
