# New Zealand as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: New Zealand
role: spoke
posture: {value: network, year: 2000, source: [us-treaties-in-force, nz-nuclear-free-1987], provenance: estimated,
          note: "Out of ANZUS in practice, with troops in East Timor beside Australia; intelligence ties go on."}
treaty: {value: suspended, year: 1986, source: [us-treaties-in-force], provenance: published, note: "The US suspended its duty in August 1986."}
parameters:
  # Size and growth
  gdp: {value: 52.6, low: 50, high: 55.2, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 53.75, a gap of 2.2%."}
  gdp_ppp: {value: 139, low: 118, high: 164, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 257.1 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.85 (rounded)."}
  growth_per_worker: {value: 1.6, low: -0.2, high: 2.9, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 2.8% a year; less 1.17 for people of working age. What came later is not used."}
  working_age_change: {value: 19, low: 16, high: 22, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 33.7, low: 32.9, high: 34.5, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.6, low: 1.44, high: 1.79, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 29, low: 25.2, high: 32.8, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 12.7 billion (Correlates of War) over GDP give 24.2%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 3, low: 2, high: 8.2, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 8.2, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 14.7, low: 12.5, high: 17.2, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 17.2, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 1.5, low: 0.75, high: 2.5, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.006, low: 0.0051, high: 0.0072, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.01, low: 0, high: 0.13, unit: share, year: 2000, provenance: estimated,
            note: "No quarrel."}
  other_threat: {value: 0.15, low: 0.075, high: 0.24, unit: ratio, year: 2000, provenance: estimated,
                 note: "None near."}
  # Belief, promise, opinion
  hub_trust: {value: 0.48, low: 0.31, high: 0.65, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.22, low: 0.088, high: 0.35, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.881, low: 0.831, high: 0.931, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 40, low: 23, high: 57, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.3, low: 0.14, high: 0.46, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.1, low: -0.35, high: 0.15, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Clark's Labour scraps the combat jets in 2001."}
  government_spread: {value: 0.28, low: 0.14, high: 0.46, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.28, low: 0.15, high: 0.45, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.1, low: 0.4, high: 2.4, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
