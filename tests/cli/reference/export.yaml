# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[STUDY] [default: latest]'
- '--format FORMAT [default: csv]'
- '-o, --output PATH [default: ./STUDY-FORMAT]'
- '--table NAME [default: all]'
- --levers FILE
- '--results DIR [default: results]'
- --json
- -h, --help
pactsim run us_retreat --set horizon.end=2030 --replicates 4 --workers 1 --no-figures --json:
  exit: 0
pactsim export results/run-* --table countries --table levels --json:
  exit: 0
  json:
    answer: [files, folder str]
    answer.files[]: [str]
  files: [run-us_retreat-*-csv/codebook.md]
  tables:
    codebook:
      rows: 58
      columns: [table, variable, name, label, unit, definition, type, low, high, missing, key]
      content: 2b4cad04
    countries:
      rows: 240
      columns: [scenario, replicate, year, country, posture, willing, signed, member, side, trust, effort, capability,
        gdp, deterrence, coercion_loss, tariff_loss, trade_loss, government, nuclear, changed, minilaterals, margin,
        fallen, attack_risk, conquest_risk, war, war_loss, alignment, cooperation, reputation, reliability, sanction,
        export_share, median_age, accepts_ties, utility, utility_security, utility_yielding, utility_trade, utility_market,
        utility_demands, utility_home, utility_unexplained, utility_spending, utility_wars, economic_loss, blockade,
        expected_conquests, demand_loss, refused_offers]
      content: b00671e6
    levels:
      rows: 728
      columns: [scenario, outcome, kind, scope, mean, low, high, worlds]
      content: 1b0df086
pactsim export results/run-* --format stata --table levels -o stata --json:
  exit: 0
  json: as in a call above
  files: [stata/codebook.md, stata/levels.dta]
  tables:
    codebook:
      rows: 8
      columns: [table, variable, name, label, unit, definition, type, low, high, missing, key]
      content: 781f8a0b
pactsim export results/run-* --format excel --table levels -o excel:
  exit: 0
  text: [excel/run-us_retreat-*.xlsx, excel/codebook.csv, excel/codebook.md]
  files: [excel/codebook.md, excel/run-us_retreat-*.xlsx]
  tables: as in a call above
pactsim export gone:
  exit: 2
  names: [gone]
pactsim export results/run-* --table level -o x:
  exit: 2
  names: [tables, level, levels]
pactsim export results/run-* --format xls -o x:
  exit: 2
  names: [--format, xls, csv, parquet, stata, excel]
