# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[ACTORS]'
- '[PROPENSITIES]'
- --scenario SCENARIO
- --year Y
- '--world N [default: 0]'
- '--neutral X [default: 0.0]'
- --hold ACTOR
- '--samples N [default: 10000]'
- --columns ROLE=NAME
- --name TEXT=COUNTRY
- --rows COLUMN=VALUE
- --set PATH=VALUE
- --countries FILE
- --levers FILE
- '--seed S [default: from the scenario]'
- '--results DIR [default: results]'
- '--format FORMAT [default: parquet]'
- --no-figures
- --json
- '--evidence DIR [default: built-in]'
- -h, --help
- --world from 0 to 1000000
- --samples from 1 to 1000000
- --seed from 0 to 4294967295
pactsim landscape --scenario asian_nato --year 2030 --no-figures --json:
  exit: 0
  json:
    answer: [configurations int, exact bool, minima, path str]
    answer.minima[]: [agreement float, basin float, camp_1 str, camp_2 str, energy float, frustrations, minimum
        int]
    answer.minima[].frustrations: ['* float']
  files: [results/landscape-asian_nato-*/manifest.json, results/landscape-asian_nato-*/summary.md]
  tables:
    actors:
      rows: 14
      columns: [actor, name, order, strength, side, camp]
      content: 0383db6d
    landscape:
      rows: 8192
      columns: [configuration, camps, energy, minimum, ends, frustration.*]
      content: aa85e5f2
    minima:
      rows: 1
      columns: [minimum, energy, basin, camp_1, camp_2, agreement]
      content: f6a49626
    pairs:
      rows: 91
      columns: [first, second, kind, value, against]
      content: fa5c857c
pactsim landscape actors.csv propensities.csv --neutral 3 --no-figures:
  exit: 0
  text:
  - actors.csv, propensities.csv
  - '# divisions into two camps have # local minimum.'
  - 'energy basin camp # camp #'
  - '−# #% A, B C'
  - 'Basin: share of divisions from which steepest descent ends there.'
  - 'Study: results/landscape-actors-propensities-*'
  - summary.md summary of the results
  - tables/minima.parquet every local minimum
  - tables/landscape.parquet every division into two camps
  - 'Figures: pactsim plot *'
  - 'Again: pactsim landscape actors.csv propensities.csv --neutral # --no-figures'
  files: [results/landscape-actors-propensities-*/manifest.json, results/landscape-actors-propensities-*/summary.md]
  tables:
    actors:
      rows: 3
      columns: [actor, name, order, strength, side, camp]
      content: 3483519e
    landscape:
      rows: 4
      columns: [configuration, camps, energy, minimum, ends, frustration.A, frustration.B, frustration.C]
      content: 2d5dff14
    minima:
      rows: 1
      columns: [minimum, energy, basin, camp_1, camp_2, agreement]
      content: 20d3bb6f
    pairs:
      rows: 3
      columns: [first, second, kind, value, against]
      content: bc24c88d
pactsim landscape:
  exit: 2
  names: [landscape, --scenario]
pactsim landscape actors.csv propensities.csv --hold D:
  exit: 2
  names: [--hold, D]
pactsim landscape actors.csv gone.csv:
  exit: 2
  names: [gone.csv]
