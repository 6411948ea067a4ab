# Thailand as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Thailand
role: spoke
posture: {value: ally, year: 1990, source: [us-treaties-in-force], provenance: estimated,
          note: "Ally under the Manila Pact, with yearly exercises; also in a tacit pact with Beijing against Vietnam in Cambodia, now ending."}
treaty: {value: in_force, year: 1954, source: [us-treaties-in-force], provenance: published, note: "Southeast Asia Collective Defense Treaty and the communique of 1962."}
parameters:
  # Size and growth
  gdp: {value: 85.3, low: 81, high: 89.6, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 85.35, a gap of 0.1%."}
  gdp_ppp: {value: 491, low: 417, high: 579, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1558 of 2024, dollars of 2021, taken back by real growth since, a factor of 3.17 (rounded)."}
  growth_per_worker: {value: 5.5, low: 3.7, high: 6.8, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 7% a year; less 1.50 for people of working age. What came later is not used."}
  working_age_change: {value: 25, low: 22, high: 28, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 24.4, low: 23.6, high: 25.2, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.59, low: 2.33, high: 2.9, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 24, low: 20.9, high: 27.1, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 23.1 billion (Correlates of War) over GDP give 27.0%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 1.2, low: 0.2, high: 2.2, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database."}
  export_share_hub: {value: 22.7, low: 19.3, high: 26.1, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 24.2, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.213, low: 0.181, high: 0.256, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.03, low: 0, high: 0.15, unit: share, year: 1990, provenance: estimated,
            note: "None left: Beijing dropped the Thai communists after 1979."}
  other_threat: {value: 1, low: 0.5, high: 1.6, unit: ratio, year: 1990, provenance: estimated,
                 note: "Vietnam's army in Cambodia until September 1989."}
  # Belief, promise, opinion
  hub_trust: {value: 0.48, low: 0.31, high: 0.65, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.06, low: 0.024, high: 0.096, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.377, low: 0.327, high: 0.427, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 25, low: 8, high: 42, unit: percent, year: 1990, provenance: estimated,
                            note: "China was the partner against Vietnam."}
  # Politics and law at home
  nonalignment: {value: 0.35, low: 0.19, high: 0.51, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.1, low: 0, high: 0.25, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0, low: -0.25, high: 0.25, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Chatichai, who would turn battlefields into markets."}
  government_spread: {value: 0.35, low: 0.18, high: 0.56, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.4, low: 0.22, high: 0.64, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.03, low: 0, high: 0.13, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.4, low: 0.12, high: 1.2, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
