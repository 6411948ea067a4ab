# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[STUDY] [default: latest]'
- '-o, --output FILE [default: print the text]'
- '--results DIR [default: results]'
- --json
- -h, --help
pactsim compare status_quo asian_nato --set horizon.end=2030 --replicates 4 --workers 1 --no-figures --json:
  exit: 0
pactsim brief results/compare-*:
  exit: 0
  text:
  - '# What if Asia were offered its own NATO?'
  - 'In # the United States offers Australia, Japan and the Philippines a pact in which an attack on one is an attack
    on all (# of # must sign).'
  - '**The pact forms by # in # of # runs.**'
  - 'The pact needs all # and the US. Willing at the first offer, in # (largest cost): Australia # of # (its government
    and public opinion), Japan # of # (Article # of its constitution), Philippines # of #, the US # of # (America
    First).'
  - '| The region | Status quo | Asian NATO | Effect | All join |'
  - '| --- | ---: | ---: | ---: | ---: |'
  - '| Mean alignment of unconquered countries | # | # | #? | # |'
  - '| Countries with the US in # | # | # | # | # |'
  - '| Countries with China in # | # | # | # | # |'
  - '| Defenders win a clash, % | # | # | #? | # |'
  - '| Crises by # | # | # | #? | # |'
  - '| Expected wars by # | # | # | #? | # |'
  - '| Mean defence spending, % of GDP | # | # | # | # |'
  - '| Nuclear-armed countries in # | # | # | # | # |'
  - '| Economic loss by #, % of a year''s GDP | | | # | |'
  - '| Expected conquest of Taiwan by #, % | # | # | #? | # |'
  - 'All join: the level if every invitee joined. Effect: scenario minus baseline. Only # runs: too few to trust
    these results; use at least #. Means of all runs; ? marks a change that may be noise. This is not a forecast.'
  - '## What would change the answer'
  - These runs show no assumption that reverses a change; more runs might.
  - '## Limitations'
  - 'This is not a forecast. Most built-in inputs, the coded history and the development checks are model-labelled
    (written by language models) and not reviewed by a subject expert. Against the best simple rule, the model is
    better in # of # tests, unclear in # and worse in #. In a # backtest, NATO forms in #% of runs; a # Pacific
    pact, which never came about, forms in #%, with Japan as a member in #%. Two rules were revised after this backtest
    was run.'
  - 'Japan''s signature depends on its trust in the US. The built-in estimate is #; a # poll found #.'
  - '## Reproduce'
  - 'pactsim compare status_quo asian_nato --set horizon.end=# --replicates # --workers # --no-figures --json'
  - 'Monte Carlo runs: #. Each run is one possible course of events, with its own random draws. pactsim #. Data
    as of #.'
pactsim brief results/compare-* -o brief.md --json:
  exit: 0
  json:
    answer: [again str, answer, files, happens, parts, question str]
    answer.answer[]: [str]
    answer.files[]: [str]
    answer.happens[]: [str]
    answer.parts:
    - Limitations
    - What would change the answer
    answer.parts.*[]: [str]
  files: [brief.md, brief.png]
pactsim brief results/compare-* -o gone/page.html:
  exit: 2
  names: [gone/page.html, gone]
pactsim run us_retreat --set horizon.end=2030 --replicates 4 --workers 1 --no-figures --json:
  exit: 0
pactsim brief results/run-*:
  exit: 2
  names: [run-us_retreat-*, run]
