# Indonesia as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Indonesia
role: spoke
posture: {value: hedge, year: 1990, source: [asean-secretariat], provenance: estimated,
          note: "Non-aligned under Suharto; resumed relations with Beijing in August 1990 after 23 years, buys Western arms."}
treaty: {value: none, year: 1990, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 106, low: 101, high: 114.5, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 114.5, a gap of 8.0%."}
  gdp_ppp: {value: 864, low: 734, high: 1020, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 4102 of 2024, dollars of 2021, taken back by real growth since, a factor of 4.75 (rounded)."}
  growth_per_worker: {value: 3.4, low: 1.6, high: 4.7, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5.5% a year; less 2.12 for people of working age. What came later is not used."}
  working_age_change: {value: 37, low: 34, high: 40, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 20.6, low: 19.8, high: 21.4, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.41, low: 1.27, high: 1.58, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 22, low: 19.1, high: 24.9, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 25.7 billion (Correlates of War) over GDP give 24.2%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 3.2, low: 2.2, high: 4.2, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database."}
  export_share_hub: {value: 13.1, low: 11.1, high: 15.1, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 14.3, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.032, low: 0.0272, high: 0.0384, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.12, low: 0, high: 0.24, unit: share, year: 1990, provenance: estimated,
            note: "Memory of 1965; relations frozen from 1967 to 1990; waters off Natuna not yet contested in the open."}
  other_threat: {value: 0.4, low: 0.2, high: 0.64, unit: ratio, year: 1990, provenance: estimated,
                 note: "Rebellion at home and Vietnam's large army."}
  # Belief, promise, opinion
  hub_trust: {value: 0.38, low: 0.21, high: 0.55, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.06, low: 0.024, high: 0.096, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.192, low: 0.142, high: 0.242, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 60, low: 43, high: 77, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.85, low: 0.69, high: 1, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.3, low: 0.15, high: 0.45, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Suharto, wary of Beijing, near to the West in trade and arms."}
  government_spread: {value: 0.25, low: 0.13, high: 0.41, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.08, low: 0.044, high: 0.13, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.08, low: 0, high: 0.18, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.15, low: 0.07, high: 0.33, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.35, low: 0.12, high: 0.96, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
