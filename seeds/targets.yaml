# Surveys, polls and statistics used for calibration and validation (see results/validation.md). Observed postures are in history/, and the
# development checks are in expectations.csv. A target with `use: fit` may set a parameter that links it to the model; one with `use: test` may not.
# `values` are by country code, or `all` for the region; `given` holds the conditions under which they were observed, in per cent and points;
# `low` and `high` are the range that a verbal statement allows. Units: units.yaml.

# Which side would elites of a state of ASEAN choose if it could no longer hedge: per cent for the United States
forced_choice_2020:
  title: Forced choice, elites of ASEAN, 2020
  use: fit
  unit: percent
  year: 2020
  source: [iseas-2020]
  values: {BRN: 30.9, IDN: 48.0, KHM: 42.3, LAO: 26.1, MMR: 38.5, MYS: 39.3, PHL: 82.5, SGP: 61.3, THA: 47.9, VNM: 85.5}
  note: Published for the side with the majority; the rest is taken as the other side's.
forced_choice_2021:
  title: Forced choice, elites of ASEAN, 2021
  use: fit
  unit: percent
  year: 2021
  source: [iseas-2021]
  values: {BRN: 30.3, IDN: 64.3, KHM: 53.8, LAO: 20.0, MMR: 48.1, MYS: 53.0, PHL: 86.6, SGP: 65.8, THA: 56.5, VNM: 84.0}
  note: Published for the side with the majority; the rest is taken as the other side's.
forced_choice_2024:
  title: Forced choice, elites of ASEAN, 2024
  use: test
  unit: percent
  year: 2024
  source: [iseas-2024]
  values: {BRN: 29.9, IDN: 26.8, KHM: 55.0, LAO: 29.4, MMR: 57.7, MYS: 24.9, PHL: 83.3, SGP: 61.5, THA: 47.8, VNM: 79.0}
  note: >-
    Asked in January and February 2024, with the war in Gaza in the news, which moved opinion in Indonesia and Malaysia.
    Figures of countries that cite one of these surveys (trust in the US, opinion of China) are replaced by the
    mean of all others where the model is held against them.

# The effect of tariffs on trust
australian_trust:
  title: Change of Australians' trust in the United States in the year of the tariffs
  use: test
  unit: points
  year: 2025
  source: [lowy-2024, lowy-2025]
  values: {AUS: -20}
  given: {trust: 56, duty: 10}
  note: From 56 per cent in 2024 to 36 in 2025, as a new administration took office and a ten-point tariff came.

# Changes from 2015 (`given`) to 2024 (`values`), compared with the scenario history_2015. `validate` skips a series that is missing.
defence_spending_2014:
  title: Military spending as a share of GDP, 2000 and 2014
  use: fit
  unit: percent_of_gdp
  year: 2014
  source: [sipri-milex]
  given: {AUS: 1.82, IDN: 0.68, IND: 2.95, JPN: 0.92, KOR: 2.31, MMR: 2.31, MYS: 1.64, NZL: 1.60, PHL: 1.61, SGP: 4.51, THA: 1.49, TWN: 2.66}
  values: {AUS: 1.77, IDN: 0.78, IND: 2.54, JPN: 0.96, KOR: 2.41, MMR: 3.79, MYS: 1.46, NZL: 1.00, PHL: 1.04, SGP: 3.05, THA: 1.38, TWN: 1.85}
  note: >-
    SIPRI has no figure for Vietnam in 2000. The ranges of `arming` and `appetite` were lowered to fit these years better, so the
    comparison is in sample.
defence_spending_2024:
  title: Military spending as a share of GDP, 2015 and 2024
  use: test
  unit: percent_of_gdp
  year: 2024
  source: [sipri-milex-2026]
  given: {AUS: 1.94, IDN: 0.88, IND: 2.46, JPN: 0.93, KOR: 2.38, MMR: 4.08, MYS: 1.50, NZL: 0.99, PHL: 1.09, SGP: 3.05, THA: 1.34, TWN: 1.83, VNM: 2.55}
  values: {AUS: 1.90, IDN: 0.86, IND: 2.22, JPN: 1.29, KOR: 2.54, MMR: 6.60, MYS: 1.04, NZL: 1.16, PHL: 1.19, SGP: 2.80, THA: 1.05, TWN: 1.91, VNM: 1.80}
  note: >-
    Both years are from SIPRI's release of 2026. The 2015 edition uses the release of 2025, which differs most for Vietnam (1.91) and
    Myanmar (4.30), so changes are compared instead of levels. The range of `arming` was set knowing the spending of 1995 to 2024.
export_share_2024:
  title: China's share of goods exports, 2015 and 2024
  use: fit
  unit: percent
  year: 2024
  source: [imf-dots]
  given: {AUS: 32.25, IDN: 10.01, IND: 3.64, JPN: 17.48, KOR: 26.03, MYS: 13.00, PHL: 10.90, SGP: 13.73, THA: 11.09, VNM: 8.57}
  values: {AUS: 34.59, IDN: 22.15, IND: 3.42, JPN: 17.61, KOR: 19.46, MYS: 12.46, PHL: 12.91, SGP: 13.98, THA: 11.74, VNM: 15.56}
  note: The coefficient `trade_trend_sd` was derived from these figures. No series was obtained for Myanmar, New Zealand or Taiwan.

# Values cited in the essays, compared with the public statistics behind the model
allied_output:
  title: "GDP of the five treaty allies, China's being 100"
  use: test
  unit: percent
  year: 2024
  source: [economist]
  values: {all: 50}
  low: 45
  high: 55
  note: The Economist has about half (C129); statistics of 2024 have 46.0.
japan_exports:
  title: "Japan's exports: China's share less the United States'"
  use: test
  unit: points
  year: 2025
  source: [rust]
  low: 0
  note: Rust has China first among Japan's customers (C016); in 2024 the United States led by 2.4 points.
philippine_exports:
  title: "Philippine exports: the United States' share less China's"
  use: test
  unit: points
  year: 2025
  source: [rust]
  low: 0
  high: 2
  note: Rust has China not quite two points behind the United States (C018); it was 3.7 points behind in 2024.
young_partners:
  title: Median age of India and Indonesia, the higher
  use: test
  unit: years
  year: 2025
  source: [walt]
  high: 30
  note: >-
    Walt has most Indians and Indonesians not yet 30 (C071), which holds for India only:
    the UN's median ages are 28.8 and 30.4 in 2025, and 29.2 and 30.7 in 2026, the model's base year.

# A war over Taiwan: published war games, cost estimates and polls
taiwan_war_games:
  title: War games in which China took Taiwan although the United States fought from Japan
  use: test
  unit: percent
  year: 2023
  source: [csis-war-games-2023]
  values: {all: 0}
  given: {games: 24}
  note: The games counted in `given` are all that were played, with and without the United States and Japan.
taiwan_war_cost:
  title: GDP lost in the first year of a war over Taiwan in which the United States fights
  use: fit
  unit: percent
  year: 2024
  source: [bloomberg-taiwan-2024]
  values: {JPN: 13.5, KOR: 23.3, TWN: 40}
  note: The coefficient `rupture` rests on the figures of Japan and South Korea.
taiwan_war_help:
  title: Public for helping at least, with rear support or the navy, if the United States fights for Taiwan
  use: test
  unit: percent
  year: 2023
  source: [asahi-2023, lowy-2023]
  values: {AUS: 61, JPN: 67}
taiwan_war_fight:
  title: Public for fighting, or sending troops, if the United States fights for Taiwan
  use: test
  unit: percent
  year: 2023
  source: [asahi-2023, lowy-2023]
  values: {AUS: 42, JPN: 11}
