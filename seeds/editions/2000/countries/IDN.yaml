# Indonesia as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Indonesia
role: spoke
posture: {value: hedge, year: 2000, source: [asean-secretariat], provenance: estimated,
          note: "A young democracy, non-aligned; Wahid speaks of an axis with Beijing and Delhi; the US bars arms since East Timor."}
treaty: {value: none, year: 2000, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 165, low: 157, high: 173, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 165.1, a gap of 0.1%."}
  gdp_ppp: {value: 1310, low: 1110, high: 1550, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 4102 of 2024, dollars of 2021, taken back by real growth since, a factor of 3.12 (rounded)."}
  growth_per_worker: {value: 2.9, low: 1.1, high: 4.2, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 4.5% a year; less 1.61 for people of working age. What came later is not used."}
  working_age_change: {value: 27, low: 24, high: 30, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 23.6, low: 22.8, high: 24.4, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 0.68, low: 0.61, high: 0.76, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 33, low: 28.7, high: 37.3, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 62.1 billion (Correlates of War) over GDP give 37.7%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 4.5, low: 3.5, high: 9.8, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 9.8, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 13.7, low: 11.6, high: 17.9, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 17.9, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 5.5, low: 2.8, high: 9.3, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.051, low: 0.0433, high: 0.0612, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.12, low: 0, high: 0.24, unit: share, year: 2000, provenance: estimated,
            note: "China's line runs near the Natuna gas fields; unease since 1995."}
  other_threat: {value: 0.3, low: 0.15, high: 0.48, unit: ratio, year: 2000, provenance: estimated,
                 note: "Break-up at home; Australia in Timor."}
  # Belief, promise, opinion
  hub_trust: {value: 0.3, low: 0.13, high: 0.47, unit: probability, year: 2000, provenance: estimated,
              note: "Arms barred over Timor, the Fund's terms resented."}
  guarantee: {value: 0.03, low: 0.012, high: 0.048, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.671, low: 0.621, high: 0.721, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 40, low: 23, high: 57, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.85, low: 0.69, high: 1, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.3, low: 0.15, high: 0.45, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.1, low: -0.35, high: 0.15, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Wahid, who went to Beijing first."}
  government_spread: {value: 0.25, low: 0.13, high: 0.41, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.4, low: 0.22, high: 0.64, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.08, low: 0, high: 0.18, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.15, low: 0.07, high: 0.33, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.35, low: 0.12, high: 0.96, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
