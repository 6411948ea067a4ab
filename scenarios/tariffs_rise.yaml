extends: status_quo  # take its countries, years and runs
policies:
  - type: tariff     # a US tariff on the simulated countries; `pactsim levers tariff` lists its fields
    id: tariffs      # its name, as in --set tariffs.change=30
    start: 2027      # the first year in force
    change: 15       # percentage points added to each country's rate of 2026

# The rest describes the scenario, and changes no result.
title: Tariffs rise
question: What if American tariffs on Asia rose and stayed high?
label: Tariffs rise
sentence: From 2027 American tariffs on the region are 15 points higher than in late 2026.
events:
  2027: tariffs rise
group: Trade with Washington
description: >-
  US tariffs on all countries rise permanently. From 2027 they are 15 percentage points above those of late 2026, about
  the increase that the rates of August 2025 brought for Japan and South Korea.
# Claims: C002, C011, C020, C080
