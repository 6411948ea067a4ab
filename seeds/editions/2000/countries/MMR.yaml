# Burma as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Burma
role: spoke
posture: {value: accommodate, year: 2000, source: [sipri-arms], provenance: estimated,
          note: "The junta lives by Chinese arms, loans and trade; in ASEAN since 1997; under US sanctions."}
treaty: {value: none, year: 2000, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 8.9, low: 6, high: 12, unit: billion_usd, year: 2000, source: [world-bank-wdi], provenance: published,
        note: "The official rate gives 391; at rates of trade about 9."}
  gdp_ppp: {value: 88.5, low: 75.2, high: 104, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 287.6 of 2024, dollars of 2021, taken back by real growth since, a factor of 3.25 (rounded)."}
  growth_per_worker: {value: 3.8, low: 2, high: 5.1, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 1.17 for people of working age. What came later is not used."}
  working_age_change: {value: 19, low: 16, high: 22, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 23.7, low: 22.9, high: 24.5, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.31, low: 2.08, high: 2.59, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 17, low: 10, high: 22, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 1.98 billion (Correlates of War) over GDP give 22.3%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 6.5, low: 5.5, high: 7.9, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 7.9, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 22.4, low: 19, high: 25.8, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 24.6, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 12, low: 6, high: 20, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged. Clothes, the bulk of its exports there, pay 15%."}
  # Presence and threats
  hub_troops: {value: 0.007, low: 0.00595, high: 0.0084, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.06, low: 0, high: 0.18, unit: share, year: 2000, provenance: estimated,
            note: "None; drugs and rebels along the border."}
  other_threat: {value: 0.35, low: 0.17, high: 0.56, unit: ratio, year: 2000, provenance: estimated,
                 note: "Thailand's border and rebels."}
  # Belief, promise, opinion
  hub_trust: {value: 0.08, low: 0.02, high: 0.25, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.005, low: 0.002, high: 0.008, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.094, low: 0.044, high: 0.144, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 40, low: 23, high: 57, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.85, low: 0.69, high: 1, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.38, low: 0.23, high: 0.53, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.2, low: -0.45, high: 0.05, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Junta, leaning on Beijing."}
  government_spread: {value: 0.35, low: 0.16, high: 0.6, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.1, low: 0.055, high: 0.16, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.12, low: 0.04, high: 0.3, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.8, low: 0.24, high: 2.4, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
