# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '--replicates, --runs N [default: 1000]'
- '--seed S [default: 2026]'
- '--results DIR [default: results]'
- '--format FORMAT [default: parquet]'
- '--workers N [default: one per core]'
- --no-figures
- --json
- '--evidence DIR [default: built-in]'
- -h, --help
- --replicates from 2 to 20000
- --seed from 0 to 4294967295
- --workers from 1 to 1024
pactsim validate --replicates 2 --workers 1 --no-figures --json:
  exit: 0
  json:
    answer: [development_checks, headline str, path str, rivals, scorecard]
    answer.development_checks[]: [alignment float/null, alignment_verdict str, least float, measure str, model float,
      most float, note str, number int, verdict str]
    answer.rivals[]: [number int, rival str, value float]
    answer.scorecard[]: [lead float/null, lead_high float/null, lead_low float/null, least float/null, measure str,
      model float, most float/null, note str, number int, rival str, rival_value float/null, seen float/null, targets
        str, test str, unit str, verdict str]
  files: [results/validate-*/manifest.json, results/validate-*/scorecard.json, results/validate-*/validation.md]
  tables:
    by_year:
      rows: 40
      columns: [test, forecaster, ahead, measure, value]
      content: 1bb6734f
    development_checks:
      rows: 136
      columns: [number, measure, model, least, most, verdict, note, alignment, alignment_verdict]
      content: a9ab04b4
    rivals:
      rows: 43
      columns: [number, rival, value]
      content: 0ac49b0f
    scorecard:
      rows: 78
      columns: [number, test, measure, unit, model, seen, least, most, rival, rival_value, lead, lead_low, lead_high,
        verdict, note, targets]
      content: 4d081335
pactsim validate --replicates 1:
  exit: 2
  names: [--replicates, --runs]
