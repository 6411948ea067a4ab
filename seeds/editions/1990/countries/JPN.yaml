# Japan as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Japan
role: spoke
posture: {value: ally, year: 1990, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally with 47 thousand US personnel; pays a growing part of their costs."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Security treaty of 1951, replaced in 1960."}
parameters:
  # Size and growth
  gdp: {value: 3133, low: 2980, high: 3290, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 3057, a gap of 2.4%."}
  gdp_ppp: {value: 4360, low: 3710, high: 5140, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 5715 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.31 (rounded)."}
  growth_per_worker: {value: 4.1, low: 2.3, high: 5.4, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 4% a year; plus 0.13, for people of working age grow fewer. What came later is not used."}
  working_age_change: {value: -2, low: -5, high: 1, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 36.9, low: 36.1, high: 37.7, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 0.94, low: 0.85, high: 1.05, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 9.4, low: 8.18, high: 10.6, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 288 billion (Correlates of War) over GDP give 9.2%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 2.1, low: 1.1, high: 3.1, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 2.7, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 31.6, low: 26.9, high: 36.3, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 32.3, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 3.5, low: 1.8, high: 6, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 46.593, low: 39.6, high: 55.9, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.2, low: 0.08, high: 0.32, unit: share, year: 1990, provenance: estimated,
            note: "Senkaku shelved by agreement in 1978; a lighthouse quarrel in autumn 1990."}
  other_threat: {value: 1.3, low: 0.65, high: 2.1, unit: ratio, year: 1990, provenance: estimated,
                 note: "The Soviet Far East fleet and the northern islands: the threat that the forces are built against."}
  # Belief, promise, opinion
  hub_trust: {value: 0.62, low: 0.45, high: 0.79, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.05, low: 0.02, high: 0.08, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.845, low: 0.795, high: 0.895, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 42.2, low: 25.2, high: 59.2, unit: percent, year: 1990, source: [cabinet-office-japan], provenance: published,
                            note: "Share that felt no closeness to China in the Cabinet Office's poll of October 1990."}
  # Politics and law at home
  nonalignment: {value: 0.08, low: 0, high: 0.24, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.95, low: 0.8, high: 1, unit: share, year: 1990, provenance: estimated,
                 note: "Article 9; the bill to send troops abroad failed in November 1990."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Kaifu; the party ruled since 1955 for the alliance; lends to Beijing again in 1990."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.5, low: 0.28, high: 0.8, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.75, low: 0.65, high: 0.85, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1, low: 0.4, high: 2.4, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
