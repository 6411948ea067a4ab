# Malaysia as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Malaysia
role: spoke
posture: {value: hedge, year: 1990, source: [fpda-1971], provenance: estimated,
          note: "Neutral by doctrine, member of the Five Power arrangements; Mahathir proposes an economic group without the US in December 1990."}
treaty: {value: none, year: 1990, source: [us-treaties-in-force], provenance: published, note: "None with the US."}
parameters:
  # Size and growth
  gdp: {value: 44, low: 41.8, high: 46.2, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 44.03, a gap of 0.1%."}
  gdp_ppp: {value: 213, low: 181, high: 251, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1212 of 2024, dollars of 2021, taken back by real growth since, a factor of 5.68 (rounded)."}
  growth_per_worker: {value: 2.8, low: 1, high: 4.1, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 6% a year; less 3.18 for people of working age. What came later is not used."}
  working_age_change: {value: 60, low: 57, high: 63, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 20.9, low: 20.1, high: 21.7, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.56, low: 2.3, high: 2.87, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 47, low: 40.9, high: 53.1, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 29.4 billion (Correlates of War) over GDP give 66.9%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 2.1, low: 1.1, high: 3.1, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 2.9, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 16.9, low: 14.4, high: 19.4, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 18.7, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 3, low: 1.5, high: 5.1, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.014, low: 0.0119, high: 0.0168, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.15, low: 0.03, high: 0.27, unit: share, year: 1990, provenance: estimated,
            note: "Islets of the Spratlys held since 1983; the communist party laid down arms in December 1989."}
  other_threat: {value: 0.4, low: 0.2, high: 0.64, unit: ratio, year: 1990, provenance: estimated,
                 note: "Quarrels with neighbours and Vietnam."}
  # Belief, promise, opinion
  hub_trust: {value: 0.4, low: 0.23, high: 0.57, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.06, low: 0.024, high: 0.096, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.261, low: 0.211, high: 0.311, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 40, low: 23, high: 57, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.65, low: 0.49, high: 0.81, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.15, low: 0, high: 0.3, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.1, low: -0.35, high: 0.15, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Mahathir, cool towards Washington."}
  government_spread: {value: 0.25, low: 0.13, high: 0.41, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.08, low: 0.044, high: 0.13, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.5, low: 0.16, high: 1.4, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
