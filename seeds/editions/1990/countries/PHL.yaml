# Philippines as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Philippines
role: spoke
posture: {value: ally, year: 1990, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally with the two largest bases of the US abroad, whose lease ends in 1991; 14 thousand personnel."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Mutual Defense Treaty of 1951; the bases agreement of 1947 ends in September 1991."}
parameters:
  # Size and growth
  gdp: {value: 44.3, low: 42.1, high: 46.5, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 44.32, a gap of 0.0%."}
  gdp_ppp: {value: 290, low: 246, high: 342, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1202 of 2024, dollars of 2021, taken back by real growth since, a factor of 4.15 (rounded)."}
  growth_per_worker: {value: 1.4, low: -0.4, high: 2.7, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 4% a year; less 2.65 for people of working age. What came later is not used."}
  working_age_change: {value: 48, low: 45, high: 51, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18.6, low: 17.8, high: 19.4, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.15, low: 1.94, high: 2.41, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 21, low: 18.3, high: 23.7, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 8.2 billion (Correlates of War) over GDP give 18.5%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0.8, low: 0, high: 1.8, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database."}
  export_share_hub: {value: 37.9, low: 32.2, high: 44.2, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 44.2, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 13.863, low: 11.8, high: 16.6, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.25, low: 0.13, high: 0.37, unit: share, year: 1990, provenance: estimated,
            note: "Holds islets of the Spratlys since 1971; China has just come there in 1988."}
  other_threat: {value: 0.3, low: 0.15, high: 0.48, unit: ratio, year: 1990, provenance: estimated,
                 note: "Communist and Moro rebellions, which Beijing no longer feeds."}
  # Belief, promise, opinion
  hub_trust: {value: 0.52, low: 0.35, high: 0.69, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.06, low: 0.024, high: 0.096, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.579, low: 0.529, high: 0.629, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 45, low: 28, high: 62, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.25, low: 0.09, high: 0.41, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.25, low: 0.1, high: 0.4, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.05, low: -0.3, high: 0.2, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Aquino, for a short renewal of the bases; US jets helped against the coup of December 1989."}
  government_spread: {value: 0.6, low: 0.31, high: 0.97, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.6, low: 0.56, high: 3.6, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
