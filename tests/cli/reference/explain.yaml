# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[SCENARIO|STUDY]'
- COUNTRY
- '--year Y [default: the last; for a choice, that of a pact''s offer]'
- --against SCENARIO
- '--replicates, --runs N [default: 200; for effects, as in compare]'
- --outcome NAME
- --scenario NAME
- --set PATH=VALUE
- --countries FILE
- '--until YEAR [default: from the scenario]'
- --levers FILE
- '--seed S [default: from the scenario]'
- '--results DIR [default: results]'
- '--format FORMAT [default: parquet]'
- '--workers N [default: one per core]'
- --no-figures
- --details
- --json
- '--evidence DIR [default: built-in]'
- -h, --help
- --replicates from 1 to 1000000
- --seed from 0 to 4294967295
- --workers from 1 to 1024
pactsim explain asian_nato JPN --year 2030 --until 2031 --against status_quo --runs 4 --no-figures --json:
  exit: 0
  json:
    answer: [answers, asked int, chances, choice_gaps, choice_postures, choice_terms, differences, drift_answers,
      drift_causes, drift_indicators, effect_parts, failures int, flips, inputs_fingerprint str, interrupted bool,
      kind str, modes, overrides, path str, politics list, scenarios, seconds float, seed int, study str, version
        str, worlds int]
    answer.answers: [asian_nato, status_quo]
    answer.answers.*[]: [str]
    answer.chances: [asian_nato, status_quo]
    answer.chances.asian_nato: [accommodate float, ally float, hedge float, network float, pact float]
    answer.chances.status_quo: [accommodate float, ally float, hedge float, network float]
    answer.choice_gaps[]: [country str, flip float/null, high float, leading str, low float, mean float, other str,
      scenario str, term str, worlds int, year int]
    answer.choice_postures[]: [available float, best float, chosen float, country str, high float, low float, margin
        float/null, mean float, posture str, scenario str, year int]
    answer.choice_terms[]: [country str, high float, low float, mean float, posture str, scenario str, term str,
      year int]
    answer.differences: [status_quo]
    answer.differences.status_quo: [accommodate, ally, hedge, network]
    answer.differences.status_quo.*: [demands, home, market, security, threat, too_new, total, trade, unexplained,
      yielding]
    answer.differences.status_quo.*.*: [high float, low float, mean float]
    answer.drift_answers: [asian_nato, status_quo]
    answer.drift_answers.*[]: [str]
    answer.drift_causes[]: [cause str, country str, high float, low float, mean float, scenario str, year int]
    answer.drift_indicators[]: [alignment float, cooperation float, country str, export_share float, median_age
        float, reputation float, sanction float, scenario str, side float, trust float, year int]
    answer.effect_parts[]: [ci_high float, ci_low float, difference float, label str, level_a float, note str, outcome
        str, part str, phrase str, position int, scope str, split str, worlds int]
    answer.flips[]: [ci_high float, ci_low float, country str, difference float, knob str, level_a float, level_b
        float, meaning str, needed float/null, now float, offered bool, posture str, rival str, scenario str, sets
        str, towards str, unit str, worlds float, year int]
    answer.modes: [recalibrated list, what_if list]
    answer.overrides: [asian_nato, status_quo]
    answer.overrides.*[]: [after int, before int, path str]
    answer.scenarios[]: [str]
  files: [results/explain-asian_nato-status_quo-JPN-*/manifest.json, results/explain-asian_nato-status_quo-JPN-*/summary.md]
  tables:
    choice_gaps:
      rows: 70
      columns: [scenario, year, country, leading, other, term, mean, low, high, flip, worlds]
      content: ccf0c2c7
    choice_postures:
      rows: 9
      columns: [scenario, year, country, posture, available, best, chosen, mean, low, high, margin]
      content: 3b5e7a57
    choice_terms:
      rows: 90
      columns: [scenario, year, country, posture, term, mean, low, high]
      content: ba4795e8
    choices:
      rows: 36
      columns: [scenario, replicate, year, country, posture, utility, probability, held, refused]
      content: 3dd9fd1a
    countries:
      rows: 576
      columns: [scenario, replicate, year, country, posture, willing, signed, member, side, trust, effort, capability,
        gdp, deterrence, coercion_loss, tariff_loss, trade_loss, government, nuclear, changed, minilaterals, margin,
        fallen, attack_risk, conquest_risk, war, war_loss, alignment, cooperation, reputation, reliability, sanction,
        export_share, median_age, accepts_ties, utility, utility_security, utility_yielding, utility_trade, utility_market,
        utility_demands, utility_home, utility_unexplained, utility_spending, utility_wars, economic_loss, blockade,
        expected_conquests, demand_loss, refused_offers]
      content: d0f10f90
    draws:
      rows: 1612
      columns: [replicate, parameter, value]
      content: 81da9920
    drift:
      rows: 112
      columns: [scenario, replicate, year, country, cause, value]
      content: 4dd2c196
    drift_causes:
      rows: 30
      columns: [scenario, year, country, cause, mean, low, high]
      content: d0a18bd3
    drift_indicators:
      rows: 4
      columns: [scenario, year, country, alignment, side, cooperation, trust, reputation, export_share, sanction,
        median_age]
      content: dc5e2a45
    effect_parts:
      rows: 19
      columns: [outcome, scope, split, position, part, label, level_a, difference, ci_low, ci_high, worlds, phrase,
        note]
      content: 20f95a13
    failures:
      rows: 0
      columns: [scenario, replicate, error, traceback]
      content: 2743f5d5
    flashpoints:
      rows: 192
      columns: [scenario, replicate, year, flashpoint, deterrence, provocation, hazard, severity, expected_wars,
        defended]
      content: ab08a670
    flips:
      rows: 30
      columns: [scenario, knob, meaning, unit, now, posture, needed, rival, country, year, offered, towards, level_a,
        level_b, difference, ci_low, ci_high, worlds, sets]
      content: f9c6480b
    hub_consent:
      rows: 2
      columns: [scenario, year, hub_blocks]
      content: 86501d6d
    numbers:
      rows: 808
      columns: [scenario, path, low, value, high, first, set_for, set_to, unit, meaning]
      content: d759fc09
    politics:
      rows: 0
      columns: [scenario, country, part, meaning, value, worlds, year, median]
      content: 692e7beb
    terms:
      rows: 324
      columns: [scenario, replicate, year, country, posture, available, term, value]
      content: '62303305'
    theatre:
      rows: 48
      columns: [scenario, replicate, year, administration, pact_offered, pact_in_force, signatories, members, hub_side_share,
        challenger_side_share, unaligned_share, polarisation, mean_trust, hub_capability, challenger_capability,
        assertiveness, mean_tie, hub_fights, hub_blocks, tie_strength, hub_wars, allied_forces, usable_bases, hub_gdp,
        challenger_gdp, hub_willing, hub_utility, hub_utility_security, hub_utility_promises, hub_utility_wars,
        hub_utility_forces, hub_utility_tariffs, tariff_revenue]
      content: '10296823'
pactsim explain asian_nato all --until 2028 --runs 2 --no-figures --json:
  exit: 0
  json:
    answer: [asked int, choice_gaps, choice_postures, choice_terms, countries, drift_causes, drift_indicators, failures
        int, flips, inputs_fingerprint str, interrupted bool, kind str, modes, overrides, path str, politics, scenarios,
      seconds float, seed int, study str, version str, worlds int]
    answer.choice_gaps[]: [country str, flip float/null, high float, leading str, low float, mean float, other str,
      scenario str, term str, worlds int, year int]
    answer.choice_postures[]: [available float, best float, chosen float, country str, high float, low float, margin
        float/null, mean float, posture str, scenario str, year int]
    answer.choice_terms[]: [country str, high float, low float, mean float, posture str, scenario str, term str,
      year int]
    answer.countries: ['*']
    answer.countries.*: [answers, chances, drift_answers]
    answer.countries.*.answers: [asian_nato]
    answer.countries.*.answers.asian_nato[]: [str]
    answer.countries.*.chances: [asian_nato]
    answer.countries.*.chances.asian_nato: [accommodate float, ally float, hedge float, network float, pact float]
    answer.countries.*.drift_answers: [asian_nato]
    answer.countries.*.drift_answers.asian_nato[]: [str]
    answer.drift_causes[]: [cause str, country str, high float, low float, mean float, scenario str, year int]
    answer.drift_indicators[]: [alignment float, cooperation float, country str, export_share float, median_age
        float, reputation float, sanction float, scenario str, side float, trust float, year int]
    answer.flips[]: [ci_high float, ci_low float, country str, difference float, knob str, level_a float, level_b
        float, meaning str, needed float/null, now float, offered bool, posture str, rival str, scenario str, sets
        str, towards str, unit str, worlds float, year int]
    answer.modes: [recalibrated list, what_if list]
    answer.overrides: [asian_nato]
    answer.overrides.asian_nato[]: [after int, before int, path str]
    answer.politics[]: [country str, meaning str, median float, part str, scenario str, value float, worlds float,
      year int]
    answer.scenarios[]: [str]
  files: [results/explain-asian_nato-all-*/manifest.json, results/explain-asian_nato-all-*/summary.md]
  tables:
    choice_gaps:
      rows: 320
      columns: [scenario, year, country, leading, other, term, mean, low, high, flip, worlds]
      content: '83066937'
    choice_postures:
      rows: 44
      columns: [scenario, year, country, posture, available, best, chosen, mean, low, high, margin]
      content: a73eca03
    choice_terms:
      rows: 440
      columns: [scenario, year, country, posture, term, mean, low, high]
      content: 3cfcc417
    choices:
      rows: 88
      columns: [scenario, replicate, year, country, posture, utility, probability, held, refused]
      content: ba3c4c07
    countries:
      rows: 72
      columns: [scenario, replicate, year, country, posture, willing, signed, member, side, trust, effort, capability,
        gdp, deterrence, coercion_loss, tariff_loss, trade_loss, government, nuclear, changed, minilaterals, margin,
        fallen, attack_risk, conquest_risk, war, war_loss, alignment, cooperation, reputation, reliability, sanction,
        export_share, median_age, accepts_ties, utility, utility_security, utility_yielding, utility_trade, utility_market,
        utility_demands, utility_home, utility_unexplained, utility_spending, utility_wars, economic_loss, blockade,
        expected_conquests, demand_loss, refused_offers]
      content: 89829d23
    draws:
      rows: 806
      columns: [replicate, parameter, value]
      content: bdbad3a6
    drift:
      rows: 336
      columns: [scenario, replicate, year, country, cause, value]
      content: e88b5b31
    drift_causes:
      rows: 180
      columns: [scenario, year, country, cause, mean, low, high]
      content: b53846f8
    drift_indicators:
      rows: 24
      columns: [scenario, year, country, alignment, side, cooperation, trust, reputation, export_share, sanction,
        median_age]
      content: 9e7b7c6f
    failures:
      rows: 0
      columns: [scenario, replicate, error, traceback]
      content: 2743f5d5
    flashpoints:
      rows: 24
      columns: [scenario, replicate, year, flashpoint, deterrence, provocation, hazard, severity, expected_wars,
        defended]
      content: 07ef0f86
    flips:
      rows: 152
      columns: [scenario, knob, meaning, unit, now, posture, needed, rival, country, year, offered, towards, level_a,
        level_b, difference, ci_low, ci_high, worlds, sets]
      content: 8942653f
    hub_consent:
      rows: 1
      columns: [scenario, year, hub_blocks]
      content: b01f57cc
    numbers:
      rows: 404
      columns: [scenario, path, low, value, high, first, set_for, set_to, unit, meaning]
      content: a2a93ec6
    politics:
      rows: 4
      columns: [scenario, country, part, meaning, value, worlds, year, median]
      content: 63bb60ee
    terms:
      rows: 792
      columns: [scenario, replicate, year, country, posture, available, term, value]
      content: bd201fb7
    theatre:
      rows: 6
      columns: [scenario, replicate, year, administration, pact_offered, pact_in_force, signatories, members, hub_side_share,
        challenger_side_share, unaligned_share, polarisation, mean_trust, hub_capability, challenger_capability,
        assertiveness, mean_tie, hub_fights, hub_blocks, tie_strength, hub_wars, allied_forces, usable_bases, hub_gdp,
        challenger_gdp, hub_willing, hub_utility, hub_utility_security, hub_utility_promises, hub_utility_wars,
        hub_utility_forces, hub_utility_tariffs, tariff_revenue]
      content: 569deabc
pactsim explain asian_nato JPN --year 2030 --until 2031 --against status_quo --runs 4 --no-figures --results plain:
  exit: 0
  text:
  - 'Japan''s alignment in # is not clearly changed.'
  - 'Asian NATO vs. Status quo: # paired runs'
  - 'Alignment: # → #? (China or conquered #, the US #)'
  - 'Pact forms by #: #% → #%? (share of runs)'
  - 'Changed: Pact offered (#)'
  - Through what? Alignment
  - 'Membership of the pact #?'
  - 'Total #?'
  - 'There are too few runs to trust these results; use at least #.'
  - Means, rounded to add up; · about zero; ? may be noise. This is not a forecast.
  - 'Saved: plain/explain-asian_nato-status_quo-JPN-* (summary.md, tables)'
  - 'Figures: pactsim plot plain/explain-asian_nato-status_quo-JPN-*'
  - 'Details: pactsim results plain/explain-asian_nato-status_quo-JPN-* --details'
  files: [plain/explain-asian_nato-status_quo-JPN-*/manifest.json, plain/explain-asian_nato-status_quo-JPN-*/summary.md]
  tables: as in a call above
pactsim explain status_quo Jappan:
  exit: 2
  names: [COUNTRY, Jappan, Japan]
pactsim explain status_quo JPN --year 1999:
  exit: 2
  names: [--year]
pactsim explain status_quo IND --set "drop=[IND]":
  exit: 2
  names: [COUNTRY, --set]
