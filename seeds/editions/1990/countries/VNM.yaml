# Vietnam as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Vietnam
role: spoke
posture: {value: hedge, year: 1990, source: [atop, thompson-dreyer], provenance: estimated,
          note: "Out of Cambodia since September 1989, losing Moscow's aid; secret talks with Beijing at Chengdu in September 1990; the US keeps its embargo."}
treaty: {value: none, year: 1990, source: [atop], provenance: published, note: "None with the US; the treaty of 1978 with the Soviet Union is fading."}
parameters:
  # Size and growth
  gdp: {value: 6.47, low: 6.15, high: 6.79, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 6.472, a gap of 0.0%."}
  gdp_ppp: {value: 160, low: 136, high: 189, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1456 of 2024, dollars of 2021, taken back by real growth since, a factor of 9.11 (rounded)."}
  growth_per_worker: {value: 2.5, low: 0.7, high: 3.8, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 2.51 for people of working age. What came later is not used."}
  working_age_change: {value: 45, low: 42, high: 48, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 19.7, low: 18.9, high: 20.5, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 7.91, low: 7.12, high: 8.86, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 22, low: 12, high: 32, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Exports of 2.4 billion over GDP at a rate that undervalues it; half went to the Soviet bloc."}
  export_share_challenger: {value: 0.5, low: 0, high: 3, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "Border trade only, uncounted; official trade began again in 1991."}
  export_share_hub: {value: 0, low: 0, high: 0, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "Under embargo since 1975: nothing."}
  hub_tariff: {value: 40, low: 20, high: 68, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged. Rates of the Smoot-Hawley column, and an embargo: no trade."}
  # Presence and threats
  hub_troops: {value: 0, low: 0, high: 0.05, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.55, low: 0.43, high: 0.67, unit: share, year: 1990, provenance: estimated,
            note: "War of 1979, border fire until 1989, islets lost in 1988."}
  other_threat: {value: 0.8, low: 0.4, high: 1.3, unit: ratio, year: 1990, provenance: estimated,
                 note: "Khmer Rouge and the coalition behind them."}
  # Belief, promise, opinion
  hub_trust: {value: 0.08, low: 0.02, high: 0.25, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.01, low: 0.004, high: 0.016, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.154, low: 0.104, high: 0.204, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 75, low: 58, high: 92, unit: percent, year: 1990, provenance: estimated,
                            note: "A decade of propaganda against the hereditary enemy, just ended."}
  # Politics and law at home
  nonalignment: {value: 0.6, low: 0.44, high: 0.76, unit: share, year: 1990, provenance: estimated,
                 note: "Leaving the Soviet camp: friends with all is declared in 1991."}
  duty_ceiling: {value: 0.35, low: 0.2, high: 0.5, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Nguyen Van Linh, renovation at home, peace with Beijing first."}
  government_spread: {value: 0.15, low: 0.08, high: 0.24, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.15, low: 0.083, high: 0.24, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.15, low: 0.07, high: 0.33, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.8, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
