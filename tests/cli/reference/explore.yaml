# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[STUDY] [default: latest]'
- '-o, --output FILE [default: explorer.html]'
- --address URL
- '--runtime URL [default: Pyodide''s CDN]'
- --download-runtime DIR
- --words FILE
- '--results DIR [default: results]'
- --levers FILE
- --json
- '--evidence DIR [default: built-in]'
- -h, --help
pactsim compare status_quo asian_nato --set include=[JPN,PHL] --set horizon.end=2030 --replicates 40 --workers 1 --no-figures --json:
  exit: 0
pactsim explore results/compare-* --json:
  exit: 0
  json:
    answer: [files]
    answer.files[]: [bytes int, path str]
  files: [explorer.html]
pactsim explore results/compare-* -o gone/page.html:
  exit: 2
  names: [gone/page.html, gone]
pactsim explore gone:
  exit: 2
  names: [gone]
pactsim run us_retreat --set horizon.end=2030 --replicates 4 --workers 1 --no-figures --json:
  exit: 0
pactsim explore results/run-*:
  exit: 2
  names: [run-us_retreat-*, run]
