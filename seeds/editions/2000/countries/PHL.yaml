# Philippines as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Philippines
role: spoke
posture: {value: ally, year: 2000, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally without bases since 1992; the visiting forces agreement of 1999 brings the US back for exercises."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Mutual Defense Treaty of 1951; bases closed in 1992."}
parameters:
  # Size and growth
  gdp: {value: 83.7, low: 79.5, high: 87.9, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 81.04, a gap of 3.2%."}
  gdp_ppp: {value: 385, low: 327, high: 454, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1202 of 2024, dollars of 2021, taken back by real growth since, a factor of 3.12 (rounded)."}
  growth_per_worker: {value: 1.7, low: -0.1, high: 3, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 4% a year; less 2.32 for people of working age. What came later is not used."}
  working_age_change: {value: 41, low: 38, high: 44, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 20, low: 19.2, high: 20.8, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.61, low: 1.45, high: 1.8, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 32, low: 27.8, high: 36.2, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 38.2 billion (Correlates of War) over GDP give 45.7%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 1.7, low: 0.7, high: 9.9, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 9.9, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 29.9, low: 25.4, high: 37.2, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 37.2, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 3.5, low: 1.8, high: 6, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.079, low: 0.0672, high: 0.0948, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.45, low: 0.33, high: 0.57, unit: share, year: 2000, provenance: estimated,
            note: "Mischief Reef built on in 1995 and 1998, Scarborough Shoal contested since 1997."}
  other_threat: {value: 0.25, low: 0.12, high: 0.4, unit: ratio, year: 2000, provenance: estimated,
                 note: "Moro and communist rebels."}
  # Belief, promise, opinion
  hub_trust: {value: 0.55, low: 0.38, high: 0.72, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.05, low: 0.02, high: 0.08, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.588, low: 0.538, high: 0.638, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 30, low: 13, high: 47, unit: percent, year: 2000, source: [pew-2002], provenance: published,
                            note: "Poll of 2002."}
  # Politics and law at home
  nonalignment: {value: 0.22, low: 0.06, high: 0.38, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.25, low: 0.1, high: 0.4, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.2, low: -0.05, high: 0.45, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Estrada, who had voted against the bases and brought in the visiting forces."}
  government_spread: {value: 0.6, low: 0.31, high: 0.97, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.6, low: 0.56, high: 3.6, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
