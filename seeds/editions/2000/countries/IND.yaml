# India as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: India
role: spoke
posture: {value: hedge, year: 2000, source: [us-state-security], provenance: estimated,
          note: "Tested weapons in 1998 and named China as the reason; Clinton's visit of March 2000 opens a new page; arms are Russian."}
treaty: {value: none, year: 2000, source: [us-treaties-in-force], provenance: published, note: "None with the US."}
parameters:
  # Size and growth
  gdp: {value: 468, low: 445, high: 491, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 484.5, a gap of 3.5%."}
  gdp_ppp: {value: 3090, low: 2630, high: 3650, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 14244 of 2024, dollars of 2021, taken back by real growth since, a factor of 4.62 (rounded)."}
  growth_per_worker: {value: 4, low: 2.2, high: 5.3, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 6% a year; less 1.97 for people of working age. What came later is not used."}
  working_age_change: {value: 34, low: 31, high: 37, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 21.7, low: 20.9, high: 22.5, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.95, low: 2.66, high: 3.3, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 11.5, low: 10, high: 13, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 42.6 billion (Correlates of War) over GDP give 9.1%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 1.8, low: 0.8, high: 9.7, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 9.7, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 21.2, low: 18, high: 25.9, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 25.9, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 4, low: 2, high: 6.8, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.02, low: 0.017, high: 0.024, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.45, low: 0.33, high: 0.57, unit: share, year: 2000, provenance: estimated,
            note: "Unsettled border, calm by the agreements of 1993 and 1996."}
  other_threat: {value: 0.95, low: 0.47, high: 1.5, unit: ratio, year: 2000, provenance: estimated,
                 note: "Pakistan: the war at Kargil in 1999."}
  # Belief, promise, opinion
  hub_trust: {value: 0.28, low: 0.11, high: 0.45, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.04, low: 0.016, high: 0.064, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.728, low: 0.678, high: 0.778, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 48, low: 31, high: 65, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.8, low: 0.64, high: 0.96, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.2, low: -0.05, high: 0.45, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Vajpayee, who calls the two natural allies."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.4, low: 0.22, high: 0.64, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 1, low: 0.9, high: 1, unit: share, year: 2000, provenance: estimated,
                    note: "Tests of 1974 and 1998."}
  nuclear_support: {value: 0.75, low: 0.67, high: 0.93, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 1, low: 1, high: 1, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "Tests of May 1998."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.6, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
