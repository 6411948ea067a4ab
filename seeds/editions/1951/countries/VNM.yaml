# Vietnam (Viet Minh) as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Vietnam (Viet Minh)
role: spoke
posture: {value: accommodate, year: 1951, source: [atop, frus], provenance: estimated,
          note: "The republic of Ho Chi Minh in the hills, at war with France; recognised by Beijing in January 1950, armed and advised by it since."}
treaty: {value: none, year: 1951, source: [frus], provenance: published, note: "The US pays for the war against it."}
parameters:
  # Size and growth
  gdp: {value: 0.8, low: 0.4, high: 1.5, unit: billion_usd, year: 1951, source: [un-statistical-yearbook], provenance: estimated,
        note: "What the rebel state held: some twelve million people, judged. National income of the time at the official rate, rounded; not re-checked."}
  gdp_ppp: {value: 13, low: 9.1, high: 16.9, unit: billion_intl_usd, year: 1951, source: [maddison-2023], provenance: estimated,
            note: "About 900 dollars of 2011 a head, times 12 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: -0.5, low: -3, high: 1.5, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 1% a year; less 1.50 for people of working age. What came later is not used."}
  working_age_change: {value: 25, low: 21, high: 29, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "All Vietnam."}
  median_age: {value: 22.5, low: 21.7, high: 23.3, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 12, low: 8.4, high: 16, unit: percent_of_gdp, year: 1951, provenance: estimated,
                   note: "At war, with Chinese arms. Judged."}
  exports_gdp: {value: 1, low: 0.3, high: 2, unit: percent_of_gdp, year: 1951, provenance: estimated,
                note: "Barter over the border."}
  export_share_challenger: {value: 60, low: 30, high: 90, unit: percent, year: 1951, provenance: estimated,
                            note: "Rice and ores over the border for arms."}
  export_share_hub: {value: 0, low: 0, high: 0, unit: percent, year: 1951, provenance: estimated,
                     note: "An enemy: no trade."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0, low: 0, high: 0, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: estimated,
               note: "The few in Indochina advise its enemy."}
  dispute: {value: 0.05, low: 0, high: 0.17, unit: share, year: 1951, provenance: estimated,
            note: "None in the open."}
  other_threat: {value: 4, low: 2, high: 6.4, unit: ratio, year: 1951, provenance: estimated,
                 note: "France, with US arms."}
  # Belief, promise, opinion
  hub_trust: {value: 0.03, low: 0.02, high: 0.2, unit: probability, year: 1951, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0, low: 0, high: 0.03, unit: share, year: 1951, provenance: estimated,
              note: "None from an enemy."}
  regime: {value: 0.12, low: 0.07, high: 0.22, unit: share, year: 1951, source: [vdem], provenance: estimated,
           note: "Not scored for this year; judged by the first years that are."}
  challenger_unfavourable: {value: 10, low: 0, high: 27, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged: the great rear."}
  # Politics and law at home
  nonalignment: {value: 0.08, low: 0, high: 0.24, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.15, low: 0, high: 0.3, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0, low: -0.25, high: 0.25, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Ho Chi Minh."}
  government_spread: {value: 0.05, low: 0.033, high: 0.068, unit: share, year: 1951, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.03, low: 0.017, high: 0.048, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.8, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
