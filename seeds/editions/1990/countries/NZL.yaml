# New Zealand as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: New Zealand
role: spoke
posture: {value: network, year: 1990, source: [us-treaties-in-force, nz-nuclear-free-1987], provenance: estimated,
          note: "Outside ANZUS in practice since its ban on nuclear ships, yet close to Australia and still a partner in intelligence."}
treaty: {value: suspended, year: 1986, source: [us-treaties-in-force], provenance: published, note: "The US suspended its duty in August 1986."}
parameters:
  # Size and growth
  gdp: {value: 45.5, low: 43.2, high: 47.8, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 45.77, a gap of 0.6%."}
  gdp_ppp: {value: 104, low: 88.4, high: 123, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 257.1 of 2024, dollars of 2021, taken back by real growth since, a factor of 2.46 (rounded)."}
  growth_per_worker: {value: 0.6, low: -1.2, high: 1.9, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 2% a year; less 1.44 for people of working age. What came later is not used."}
  working_age_change: {value: 24, low: 21, high: 27, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 30.5, low: 29.7, high: 31.3, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.31, low: 2.08, high: 2.59, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 23, low: 20, high: 26, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 9.45 billion (Correlates of War) over GDP give 20.8%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 1, low: 0, high: 2, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database."}
  export_share_hub: {value: 13.1, low: 11.1, high: 15.1, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 14, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 2.5, low: 1.2, high: 4.2, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.053, low: 0.045, high: 0.0636, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.01, low: 0, high: 0.13, unit: share, year: 1990, provenance: estimated,
            note: "No quarrel."}
  other_threat: {value: 0.3, low: 0.15, high: 0.48, unit: ratio, year: 1990, provenance: estimated,
                 note: "None near; Soviet fishing diplomacy in the Pacific."}
  # Belief, promise, opinion
  hub_trust: {value: 0.45, low: 0.28, high: 0.62, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.2, low: 0.08, high: 0.32, unit: share, year: 1990, provenance: estimated,
              note: "A duty suspended, not denounced; intelligence ties went on."}
  regime: {value: 0.872, low: 0.822, high: 0.922, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 50, low: 33, high: 67, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.3, low: 0.14, high: 0.46, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.25, low: 0.1, high: 0.4, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.25, low: -0.5, high: 0, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Labour until October 1990, author of the nuclear-free law; National keeps the law."}
  government_spread: {value: 0.28, low: 0.14, high: 0.46, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.33, low: 0.18, high: 0.53, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.1, low: 0.4, high: 2.4, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
