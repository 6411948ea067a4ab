# Australia as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Australia
role: spoke
posture: {value: ally, year: 2000, source: [us-treaties-in-force], provenance: estimated,
          note: "ANZUS ally, renewed by the Sydney statement of 1996; led the force in East Timor in 1999 with the US behind it."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "ANZUS."}
parameters:
  # Size and growth
  gdp: {value: 399, low: 379, high: 419, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 398.8, a gap of 0.1%."}
  gdp_ppp: {value: 865, low: 735, high: 1020, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1635 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.89 (rounded)."}
  growth_per_worker: {value: 2.1, low: 0.3, high: 3.4, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3.5% a year; less 1.39 for people of working age. What came later is not used."}
  working_age_change: {value: 23, low: 20, high: 26, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 34.8, low: 34, high: 35.6, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.82, low: 1.64, high: 2.04, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 17.5, low: 15.2, high: 19.8, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 63.5 billion (Correlates of War) over GDP give 15.9%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 5.4, low: 4.4, high: 10.8, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 10.8, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 9.9, low: 8.42, high: 11.4, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database."}
  hub_tariff: {value: 1.2, low: 0.6, high: 2, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.175, low: 0.149, high: 0.21, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.02, low: 0, high: 0.14, unit: share, year: 2000, provenance: estimated,
            note: "No quarrel."}
  other_threat: {value: 0.4, low: 0.2, high: 0.64, unit: ratio, year: 2000, provenance: estimated,
                 note: "Indonesia after Timor, and weak states around."}
  # Belief, promise, opinion
  hub_trust: {value: 0.72, low: 0.55, high: 0.89, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.1, low: 0.04, high: 0.16, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.883, low: 0.833, high: 0.933, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 40, low: 23, high: 57, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.05, low: 0, high: 0.21, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.03, low: 0, high: 0.18, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.4, low: 0.15, high: 0.65, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Howard, for the alliance above all."}
  government_spread: {value: 0.22, low: 0.11, high: 0.36, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.22, low: 0.12, high: 0.35, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.28, low: 0.18, high: 0.38, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.15, low: 0.07, high: 0.33, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.3, low: 0.56, high: 3, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
