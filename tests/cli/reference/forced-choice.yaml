# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- 'SCENARIO [default: whole_theatre]'
- '--year Y [default: the first year]'
- '--replicates, --runs N [default: 500]'
- --set PATH=VALUE
- --countries FILE
- --levers FILE
- '--seed S [default: from the scenario]'
- --json
- '--evidence DIR [default: built-in]'
- -h, --help
- --replicates from 2 to 1000000
- --seed from 0 to 4294967295
pactsim forced-choice --runs 4 --json:
  exit: 0
  json:
    answer: [countries, scenario str, worlds int, year float]
    answer.countries[]: [asked int/null, country str, law float, share float/null, survey float/null]
pactsim forced-choice --runs 4:
  exit: 0
  text:
  - 'Whole theatre, #: elites who would side with the US, %'
  - 'Predicted from the latest survey:'
  - 'Country # Survey'
  - 'Philippines # # (#)'
  - 'Vietnam # # (#)'
  - 'Singapore # # (#)'
  - 'Myanmar # # (#)'
  - 'Cambodia # # (#)'
  - 'Thailand # # (#)'
  - 'Brunei # # (#)'
  - 'Laos # # (#)'
  - 'Indonesia # # (#)'
  - 'Malaysia # # (#)'
  - 'From the model alone, % of runs (mean error against the surveys: # points):'
  - 'Country #'
  - 'Philippines #'
  - 'Vietnam #'
  - 'Singapore #'
  - 'Cambodia #'
  - 'Indonesia #'
  - 'Australia #'
  - 'India #'
  - 'Japan #'
  - 'South Korea #'
  - 'New Zealand #'
  - 'Taiwan #'
  - 'Thailand #'
  - 'Myanmar #'
  - 'Malaysia #'
  - 'Papua New Guinea #'
  - 'Brunei #'
  - 'Laos #'
  - 'Mongolia #'
pactsim forced-choice whole_theatr:
  exit: 2
  names: [whole_theatr, whole_theatre]
pactsim forced-choice --year 1999:
  exit: 2
  names: [--year]
