# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[TIES]'
- --scenario SCENARIO
- --year Y
- '--world N [default: 0]'
- '--least X [default: 0.15]'
- '--samples N [default: 10000]'
- --columns ROLE=NAME
- --name TEXT=COUNTRY
- --rows COLUMN=VALUE
- --rivals FILE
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
- --least from 0 to 1
- --samples from 1 to 1000000
- --seed from 0 to 4294967295
pactsim balance --scenario status_quo --year 2030 --no-figures --json:
  exit: 0
  json:
    answer: [against, blocs list, camps, divisions int, exact bool, frustration_index int, negative int, path str,
      positive int, triads int, unbalanced]
    answer.against[][]: [int/str]
    answer.camps[][][]: [str]
    answer.unbalanced[]: [members, negative int, signs]
    answer.unbalanced[].members[]: [str]
    answer.unbalanced[].signs[]: [int]
  files: [results/balance-status_quo-*/manifest.json, results/balance-status_quo-*/summary.md]
  tables:
    actors:
      rows: 14
      columns: [actor, name, order, strength, side, camp]
      content: a72c1af3
    pairs:
      rows: 42
      columns: [first, second, kind, value, against]
      content: d0bc87d7
    triads:
      rows: 61
      columns: [first, second, third, signs, negative, balanced]
      content: 77eb3df2
pactsim balance ties.csv --year 1907 --no-figures:
  exit: 0
  text:
  - 'ties.csv, #'
  - 'The frustration index is # of # ties; # divisions have that few frustrated ties.'
  - '# ties: # positive, # negative.'
  - '# triad, of which # unbalanced (#%).'
  - 'Frustrated tie: A and C are rivals in the same camp.'
  - 'camp # camp #'
  - A, B, C nobody
  - unbalanced triad signs
  - A, B and C +-+
  - 'Signs: first-second, first-third, second-third.'
  - 'Study: results/balance-ties-*'
  - summary.md summary of the results
  - tables/triads.parquet every triad
  - 'Figures: pactsim plot *'
  - 'Again: pactsim balance ties.csv --year # --no-figures'
  files: [results/balance-ties-*/manifest.json, results/balance-ties-*/summary.md]
  tables:
    actors:
      rows: 3
      columns: [actor, name, order, strength, side, camp]
      content: 23dc0440
    pairs:
      rows: 3
      columns: [first, second, kind, value, against]
      content: 07dbdc2c
    triads:
      rows: 1
      columns: [first, second, third, signs, negative, balanced]
      content: aadbe6c4
pactsim balance ties.csv:
  exit: 2
  names: [--year]
pactsim balance ties.csv --scenario status_quo:
  exit: 2
  names: [--scenario]
