# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[ACTORS]'
- '[ALLIANCES]'
- --scenario SCENARIO
- --year Y
- '--world N [default: 0]'
- '--gamma X [default: 1.0]'
- --trade FILE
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
- --seed from 0 to 4294967295
pactsim stability --scenario asian_nato --year 2030 --no-figures --json:
  exit: 0
  json:
    answer: [alliances int, attacks, changes, path str, stable bool, vulnerable]
    answer.attacks[]: [allied bool, coalition str, leader str, ratio float, succeeds bool, target str]
    answer.changes[]: [change str, first str, gainers str, second str, victims str]
    answer.vulnerable[]: [str]
  files: [results/stability-asian_nato-*/manifest.json, results/stability-asian_nato-*/summary.md]
  tables:
    actors:
      rows: 14
      columns: [actor, name, order, strength, side, camp]
      content: 5fb36fe1
    attacks:
      rows: 182
      columns: [target, leader, coalition, ratio, allied, succeeds]
      content: 914c0fb6
    changes:
      rows: 7
      columns: [change, first, second, victims, gainers]
      content: eedf6707
    pairs:
      rows: 5
      columns: [first, second, kind, value, against]
      content: f5b1064c
pactsim stability actors.csv alliances.csv --year 1905 --no-figures:
  exit: 0
  text:
  - 'actors.csv, alliances.csv, #'
  - 'The network is not stable against war (gamma #).'
  - 'S1 fails: # country is vulnerable.'
  - 'S2 fails: # further alliance would destabilise it.'
  - 'S3 holds: no country gains by ending an alliance.'
  - target ratio leader with outsiders leader
  - 'A # B nobody # C'
  - 'B # C nobody # C'
  - 'C # A B # A'
  - 'Ratio: strength of the attackers relative to the defenders, in the strongest'
  - 'attack on each country. Outsiders: the same for attacks that are not led by an'
  - ally of the target.
  - alliance vulnerable then gain by it
  - make A-C B nobody
  - 'Study: results/stability-actors-alliances-*'
  - summary.md summary of the results
  - tables/attacks.parquet the strongest attack on each
  - tables/changes.parquet alliances whose formation or end destabilises it
  - 'Figures: pactsim plot *'
  - 'Again: pactsim stability actors.csv alliances.csv --year # --no-figures'
  files: [results/stability-actors-alliances-*/manifest.json, results/stability-actors-alliances-*/summary.md]
  tables:
    actors:
      rows: 3
      columns: [actor, name, order, strength, side, camp]
      content: f1e1c4fc
    attacks:
      rows: 6
      columns: [target, leader, coalition, ratio, allied, succeeds]
      content: 85d6a331
    changes:
      rows: 1
      columns: [change, first, second, victims, gainers]
      content: 0e03b10b
    pairs:
      rows: 1
      columns: [first, second, kind, value, against]
      content: cd869f13
pactsim stability actors.csv:
  exit: 2
  names: [stability, --scenario]
pactsim stability actors.csv alliances.csv --gamma 0:
  exit: 2
  names: [--gamma]
pactsim stability actors.csv alliances.csv --year 1905 --trade ties.csv:
  exit: 2
  names: ['actors.csv:1:1', spoils, --columns, actor, strength]
