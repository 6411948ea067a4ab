# South Korea as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: South Korea
role: spoke
posture: {value: ally, year: 2000, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally with 37 thousand US personnel; the summit of June 2000 with the North."}
treaty: {value: in_force, year: 1953, source: [us-treaties-in-force], provenance: published, note: "Mutual Defense Treaty of 1953."}
parameters:
  # Size and growth
  gdp: {value: 576, low: 547, high: 605, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 597.5, a gap of 3.7%."}
  gdp_ppp: {value: 1200, low: 1020, high: 1420, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 2607 of 2024, dollars of 2021, taken back by real growth since, a factor of 2.18 (rounded)."}
  growth_per_worker: {value: 4.8, low: 3, high: 6.1, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5.5% a year; less 0.70 for people of working age. What came later is not used."}
  working_age_change: {value: 11, low: 8, high: 14, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 31, low: 30.2, high: 31.8, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.31, low: 2.08, high: 2.59, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 24.5, low: 21.3, high: 27.7, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 172 billion (Correlates of War) over GDP give 29.9%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 10.7, low: 9.09, high: 19.6, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 19.6, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 21.8, low: 18.5, high: 25.1, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 23.8, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 3.3, low: 1.6, high: 5.6, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 36.565, low: 31.1, high: 43.9, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.06, low: 0, high: 0.18, unit: share, year: 2000, provenance: estimated,
            note: "Relations since 1992 and fast trade; a garlic quarrel in 2000."}
  other_threat: {value: 1.8, low: 0.9, high: 2.9, unit: ratio, year: 2000, provenance: estimated,
                 note: "North Korea: sea fight of 1999, missiles, plutonium."}
  # Belief, promise, opinion
  hub_trust: {value: 0.6, low: 0.43, high: 0.77, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.06, low: 0.024, high: 0.096, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.842, low: 0.792, high: 0.892, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 31, low: 14, high: 48, unit: percent, year: 2000, source: [pew-2002], provenance: published,
                            note: "Poll of 2002."}
  # Politics and law at home
  nonalignment: {value: 0.1, low: 0, high: 0.26, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.25, low: -0.5, high: 0, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Kim Dae-jung's sunshine policy."}
  government_spread: {value: 0.5, low: 0.26, high: 0.8, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.6, low: 0.5, high: 0.7, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.45, low: 0.37, high: 0.63, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.28, high: 1.8, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
