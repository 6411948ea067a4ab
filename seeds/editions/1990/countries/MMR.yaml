# Burma as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Burma
role: spoke
posture: {value: accommodate, year: 1990, source: [sipri-arms], provenance: estimated,
          note: "As the record in history/ codes it, from 1989 on. Strict non-alignment, yet the generals of 1988, shunned by the West, sign for Chinese arms in 1990."}
treaty: {value: none, year: 1990, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 5, low: 2.8, high: 24, unit: billion_usd, year: 1990, provenance: estimated,
        note: "The official rate gives 24; the United Nations about 3-5 at rates of trade."}
  gdp_ppp: {value: 59, low: 50.1, high: 69.6, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 287.6 of 2024, dollars of 2021, taken back by real growth since, a factor of 4.87 (rounded)."}
  growth_per_worker: {value: 0.3, low: -1.5, high: 1.6, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 2% a year; less 1.66 for people of working age. What came later is not used."}
  working_age_change: {value: 28, low: 25, high: 31, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 20.7, low: 19.9, high: 21.5, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.4, low: 3.06, high: 3.81, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 6, low: 5.22, high: 6.78, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 0.409 billion (Correlates of War) over GDP give 8.2%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 12, low: 6, high: 23.2, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "Border trade opened in 1988: reports differ widely.",
                            alternatives: [{value: 23.2, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 5.6, low: 4.6, high: 6.6, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database."}
  hub_tariff: {value: 6, low: 3, high: 10, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.01, low: 0.0085, high: 0.012, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.08, low: 0, high: 0.2, unit: share, year: 1990, provenance: estimated,
            note: "Border settled in 1960; the communist rebels whom Beijing fed fell apart in 1989."}
  other_threat: {value: 0.6, low: 0.3, high: 0.96, unit: ratio, year: 1990, provenance: estimated,
                 note: "Rebels at home."}
  # Belief, promise, opinion
  hub_trust: {value: 0.12, low: 0.02, high: 0.29, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.01, low: 0.004, high: 0.016, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.115, low: 0.065, high: 0.165, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 40, low: 23, high: 57, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.9, low: 0.74, high: 1, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.4, low: 0.25, high: 0.55, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.2, low: -0.45, high: 0.05, unit: signed_share, year: 1990, provenance: estimated,
                           note: "The junta of 1988, isolated."}
  government_spread: {value: 0.35, low: 0.16, high: 0.6, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.12, low: 0.066, high: 0.19, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.8, low: 0.24, high: 2.4, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
