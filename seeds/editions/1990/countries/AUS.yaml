# Australia as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Australia
role: spoke
posture: {value: ally, year: 1990, source: [us-treaties-in-force], provenance: estimated,
          note: "ANZUS ally with the joint facilities at Pine Gap and Nurrungar; offered ships for the Gulf in 1990."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "ANZUS; the leg to New Zealand suspended since 1986."}
parameters:
  # Size and growth
  gdp: {value: 311, low: 295, high: 327, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 322.9, a gap of 3.8%."}
  gdp_ppp: {value: 618, low: 525, high: 729, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1635 of 2024, dollars of 2021, taken back by real growth since, a factor of 2.65 (rounded)."}
  growth_per_worker: {value: 1.8, low: 0, high: 3.1, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3% a year; less 1.17 for people of working age. What came later is not used."}
  working_age_change: {value: 19, low: 16, high: 22, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 31.6, low: 30.8, high: 32.4, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.08, low: 1.87, high: 2.33, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 15.5, low: 13.5, high: 17.5, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 39 billion (Correlates of War) over GDP give 12.5%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 2.5, low: 1.5, high: 3.5, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 3.5, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 11, low: 9.35, high: 12.7, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 12.6, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 2, low: 1, high: 3.4, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.713, low: 0.606, high: 0.856, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.02, low: 0, high: 0.14, unit: share, year: 1990, provenance: estimated,
            note: "No quarrel of its own; sanctions after Tiananmen were soon eased."}
  other_threat: {value: 0.4, low: 0.2, high: 0.64, unit: ratio, year: 1990, provenance: estimated,
                 note: "The Soviet base at Cam Ranh and an uncertain Indonesia."}
  # Belief, promise, opinion
  hub_trust: {value: 0.68, low: 0.51, high: 0.85, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.89, low: 0.84, high: 0.94, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 55, low: 38, high: 72, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.06, low: 0, high: 0.22, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.05, low: 0, high: 0.2, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Hawke's Labor, firmly for the alliance and for engagement of Asia."}
  government_spread: {value: 0.22, low: 0.11, high: 0.36, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.25, low: 0.14, high: 0.4, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.3, low: 0.2, high: 0.4, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.15, low: 0.07, high: 0.33, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.3, low: 0.56, high: 3, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
