# South Korea as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: South Korea
role: spoke
posture: {value: ally, year: 1990, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally with 41 thousand US personnel and a combined command."}
treaty: {value: in_force, year: 1953, source: [us-treaties-in-force], provenance: published, note: "Mutual Defense Treaty of 1953."}
parameters:
  # Size and growth
  gdp: {value: 283, low: 252.6, high: 297, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 252.6, a gap of 10.7%."}
  gdp_ppp: {value: 593, low: 504, high: 700, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 2607 of 2024, dollars of 2021, taken back by real growth since, a factor of 4.4 (rounded)."}
  growth_per_worker: {value: 6.1, low: 4.3, high: 7.4, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 7% a year; less 0.94 for people of working age. What came later is not used."}
  working_age_change: {value: 15, low: 12, high: 18, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 26.3, low: 25.5, high: 27.1, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 4, low: 3.6, high: 4.48, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 20, low: 17.4, high: 22.6, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 67.8 billion (Correlates of War) over GDP give 24.0%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0.9, low: 0, high: 1.9, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database."}
  export_share_hub: {value: 29.8, low: 25.3, high: 34.3, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 28.4, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 5.5, low: 2.8, high: 9.3, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 41.344, low: 35.1, high: 49.6, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.05, low: 0, high: 0.17, unit: share, year: 1990, provenance: estimated,
            note: "Beijing stands by the North by treaty; no relations until 1992; trade offices opened in 1990."}
  other_threat: {value: 2.5, low: 1.2, high: 4, unit: ratio, year: 1990, provenance: estimated,
                 note: "North Korea, stronger in arms on land, with Moscow behind it until 1990."}
  # Belief, promise, opinion
  hub_trust: {value: 0.66, low: 0.49, high: 0.83, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.06, low: 0.024, high: 0.096, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.655, low: 0.605, high: 0.705, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 60, low: 43, high: 77, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.08, low: 0, high: 0.24, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Roh Tae-woo's northern policy: relations with Moscow in 1990, trade with Beijing."}
  government_spread: {value: 0.5, low: 0.26, high: 0.8, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.5, low: 0.4, high: 0.6, unit: share, year: 1990, provenance: estimated,
                    note: "Large power programme; a weapons project given up under pressure in the 1970s."}
  nuclear_support: {value: 0.35, low: 0.27, high: 0.53, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.28, high: 1.8, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
