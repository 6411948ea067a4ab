# Burma as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Burma
role: spoke
posture: {value: hedge, year: 1951, source: [frus], provenance: estimated,
          note: "Neutral: first outside the bloc to recognise Beijing; takes American aid until 1953 and gives it up over the Nationalists in its hills."}
treaty: {value: none, year: 1951, source: [atop], provenance: published, note: "Agreement with Britain of 1947, ended in 1954."}
parameters:
  # Size and growth
  gdp: {value: 0.85, low: 0.68, high: 1.02, unit: billion_usd, year: 1951, source: [un-statistical-yearbook], provenance: estimated,
        note: "National income of the time at the official rate, rounded; not re-checked."}
  gdp_ppp: {value: 14.8, low: 10.4, high: 19.2, unit: billion_intl_usd, year: 1951, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 680 dollars of 2011 a head, times 18.1 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 2.3, low: -0.2, high: 4.3, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 4% a year; less 1.66 for people of working age. What came later is not used."}
  working_age_change: {value: 28, low: 24, high: 32, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 21.6, low: 20.8, high: 22.4, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.8, low: 2.7, high: 5.1, unit: percent_of_gdp, year: 1951, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 0.03 billion (Correlates of War) over GDP gives 3.8%."}
  exports_gdp: {value: 20, low: 16, high: 24, unit: percent_of_gdp, year: 1951, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 0.186 billion (Correlates of War) over GDP give 21.8%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 1.1, low: 0.1, high: 2.1, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                            note: "Taken as it stands; other editions count by other sources."}
  export_share_hub: {value: 1.1, low: 0.1, high: 2.1, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 3, low: 1.5, high: 5.1, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.01, low: 0.0085, high: 0.012, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.3, low: 0.18, high: 0.42, unit: share, year: 1951, provenance: estimated,
            note: "A border not drawn, and Nationalist troops that may draw Beijing in."}
  other_threat: {value: 0.6, low: 0.3, high: 0.96, unit: ratio, year: 1951, provenance: estimated,
                 note: "Communist, Karen and Nationalist armies at home."}
  # Belief, promise, opinion
  hub_trust: {value: 0.15, low: 0.02, high: 0.32, unit: probability, year: 1951, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.02, low: 0.008, high: 0.032, unit: share, year: 1951, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.256, low: 0.206, high: 0.306, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 45, low: 28, high: 62, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.95, low: 0.79, high: 1, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.5, low: 0.35, high: 0.65, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0, low: -0.25, high: 0.25, unit: signed_share, year: 1951, provenance: estimated,
                           note: "U Nu."}
  government_spread: {value: 0.15, low: 0.098, high: 0.2, unit: share, year: 1951, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.12, low: 0.066, high: 0.19, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.03, low: 0, high: 0.21, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.8, low: 0.24, high: 2.4, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
