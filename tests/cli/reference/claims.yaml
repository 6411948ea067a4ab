# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- ID
- --author NAME
- --why
- '--replicates, --runs N [default: 1000]'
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
  exit: 0
  json:
    answer: [authors, claims, path str, tally, untested]
    answer.authors: [Rust]
    answer.authors.Rust:
    - assumed int
    - contradicted int
    - depends int
    - not tested int
    - supported int
    - undecided int
    answer.claims[]: [about str, assumption str, ci_high float, ci_low float, claim str, deciding bool, depends_on
        str, document str, edge_high float, edge_low null, expected str, level_with float, level_without float,
      mean float, number int, outcome str, question str, reported bool, scope str, share float, speaker str, spread
        float, third_high_ci_high null, third_high_ci_low null, third_high_mean null, third_low_ci_high null, third_low_ci_low
        null, third_low_mean null, verdict str, with str, without str, worlds int]
    answer.tally: [rust]
    answer.tally.rust:
    - assumed int
    - contradicted int
    - depends int
    - not tested int
    - supported int
    - undecided int
    answer.untested[]: [claim str, document str, reason str, reported bool, speaker str, why str]
  files: [results/claims-*/manifest.json, results/claims-*/scoreboard.md]
  tables:
    scoreboard:
      rows: 1
      columns: [claim, number, document, question, outcome, scope, expected, without, with, about, mean, ci_low,
        ci_high, edge_low, edge_high, level_without, level_with, spread, share, verdict, assumption, deciding, depends_on,
        third_low_mean, third_low_ci_low, third_low_ci_high, third_high_mean, third_high_ci_low, third_high_ci_high,
        worlds, speaker, reported]
      content: 5fef6e36
    untested:
      rows: 1
      columns: [claim, document, reason, why, speaker, reported]
      content: f9a1a1c3
pactsim claims C011 C015 --replicates 4 --workers 1 --no-figures --results plain:
  exit: 0
  text:
  - Simulation tests of the essays' claims
  - '# claim tested in # paired runs each, # claim not tested. A verdict says what'
  - follows from the model's parameters, many of which are assumptions, not what is
  - true.
  - Rust
  - claim question, and what is expected result [#% CI] verdict
  - C011 Do higher US tariffs make the pact less undecided
  - likely?
  - 'Pact in force by #: lower # pt [−#, #]'
  - C015 It is a trade figure, which is in the not tested
  - evidence.
  - author supported assumed contradicted depends undecided not tested
  - 'Rust # # # # # #'
  - 'Supported: every #% CI lies where it is expected. Assumed: every interval lies'
  - 'where it is expected, but the claim is built into the model. Contradicted: an'
  - 'interval lies entirely on the other side. Depends: low and high values of a'
  - 'parameter give opposite answers. Undecided: an interval includes the limit, so'
  - there may be no effect, or too few runs to show it. A view that an essay only
  - reports counts for no author, and theories do not count as claims. `pactsim
  - claims C049 --why` gives a claim's experiment and what it assumes, or why it is
  - not tested.
  - 'Study: plain/claims-*'
  - scoreboard.md every claim, its question and its verdict
  - tables/scoreboard.parquet every expectation, with intervals
  - 'Figures: pactsim plot plain/claims-*'
  - 'Again: pactsim claims C011 C015 --replicates # --seed #'
  files: [plain/claims-*/manifest.json, plain/claims-*/scoreboard.md]
  tables: as in a call above
pactsim claims C015 --why --json:
  exit: 0
  json:
    answer: [authors, claims list, path str, tally, untested]
    answer.authors: [Rust]
    answer.authors.Rust:
    - assumed int
    - contradicted int
    - depends int
    - not tested int
    - supported int
    - undecided int
    answer.tally: [rust]
    answer.tally.rust:
    - assumed int
    - contradicted int
    - depends int
    - not tested int
    - supported int
    - undecided int
    answer.untested[]: [claim str, document str, reason str, reported bool, speaker str, why str]
  files: [results/claims-*/manifest.json, results/claims-*/scoreboard.md]
  tables:
    untested:
      rows: 1
      columns: [claim, document, reason, why, speaker, reported]
      content: f9a1a1c3
pactsim claims C999:
  exit: 2
  names: [claims, C999, C099]
pactsim claims --author ratnr:
  exit: 2
  names: [--author, ratnr, ratner]
