# Malaysia as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Malaysia
role: spoke
posture: {value: hedge, year: 2000, source: [fpda-1971], provenance: estimated,
          note: "Neutral by doctrine, in the Five Power arrangements; Mahathir, angry over 1998, looks to an East Asian group."}
treaty: {value: none, year: 2000, source: [us-treaties-in-force], provenance: published, note: "None with the US."}
parameters:
  # Size and growth
  gdp: {value: 93.8, low: 89.1, high: 98.5, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 93.77, a gap of 0.0%."}
  gdp_ppp: {value: 422, low: 359, high: 498, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1212 of 2024, dollars of 2021, taken back by real growth since, a factor of 2.87 (rounded)."}
  growth_per_worker: {value: 3.6, low: 1.8, high: 4.9, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 6% a year; less 2.41 for people of working age. What came later is not used."}
  working_age_change: {value: 43, low: 40, high: 46, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 23, low: 22.2, high: 23.8, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.64, low: 1.48, high: 1.84, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 57, low: 49.6, high: 64.4, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 98.2 billion (Correlates of War) over GDP give 104.6%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 3.1, low: 2.1, high: 10.6, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 10.6, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 20.5, low: 17.4, high: 26.5, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 26.5, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 0.9, low: 0.45, high: 1.5, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.018, low: 0.0153, high: 0.0216, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.18, low: 0.06, high: 0.3, unit: share, year: 2000, provenance: estimated,
            note: "Islets of the Spratlys, settled quietly with Beijing."}
  other_threat: {value: 0.35, low: 0.17, high: 0.56, unit: ratio, year: 2000, provenance: estimated,
                 note: "Neighbours and piracy."}
  # Belief, promise, opinion
  hub_trust: {value: 0.35, low: 0.18, high: 0.52, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.05, low: 0.02, high: 0.08, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.278, low: 0.228, high: 0.328, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 30, low: 13, high: 47, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.7, low: 0.54, high: 0.86, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.15, low: 0, high: 0.3, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.2, low: -0.45, high: 0.05, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Mahathir after the financial crisis and a quarrel with Gore."}
  government_spread: {value: 0.25, low: 0.13, high: 0.41, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.08, low: 0.044, high: 0.13, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.03, low: 0, high: 0.13, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.5, low: 0.16, high: 1.4, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
