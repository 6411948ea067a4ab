title: mine
extends: status_quo
country_table:
- [country,     trust_in_us, trade_dependence, working_age_change, median_age]
- [Japan,              0.30,             17.6,              -15.9,       50.2]
policies:
  - {type: tariff, start: 2027, rate: 25%}
