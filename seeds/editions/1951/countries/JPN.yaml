# Japan as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Japan
role: spoke
posture: {value: ally, year: 1951, source: [us-treaties-in-force], provenance: estimated,
          note: "Occupied until April 1952; signs peace and the security treaty at San Francisco in September 1951; the rear of the war in Korea."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Security treaty of September 1951, in force from April 1952: counted as in force."}
parameters:
  # Size and growth
  gdp: {value: 15.1, low: 12.1, high: 18.1, unit: billion_usd, year: 1951, source: [un-statistical-yearbook], provenance: estimated,
        note: "National income of the time at the official rate, rounded; not re-checked."}
  gdp_ppp: {value: 345, low: 241, high: 448, unit: billion_intl_usd, year: 1951, source: [maddison-2023], provenance: estimated,
            note: "About 3390 dollars of 2011 a head, times 84.5 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 3.6, low: 1.1, high: 5.6, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5.5% a year; less 1.92 for people of working age. What came later is not used."}
  working_age_change: {value: 33, low: 29, high: 37, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 21.9, low: 21.1, high: 22.7, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.5, low: 0.8, high: 2.2, unit: percent_of_gdp, year: 1951, provenance: estimated,
                   note: "A police reserve of 75 thousand and shares of the costs of occupation; no army."}
  exports_gdp: {value: 8, low: 6.4, high: 9.6, unit: percent_of_gdp, year: 1951, provenance: estimated,
                note: "Exports of 1.36 billion."}
  export_share_challenger: {value: 0.4, low: 0.2, high: 1, unit: percent, year: 1951, provenance: estimated,
                            note: "Cut off by the embargo: 6 million of 1355."}
  export_share_hub: {value: 13.6, low: 11.6, high: 15.6, unit: percent, year: 1951, provenance: estimated,
                     note: "As the exporter reported it, without special procurement for the war."}
  hub_tariff: {value: 15, low: 7.5, high: 26, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 172.861, low: 147, high: 207, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.15, low: 0.03, high: 0.27, unit: share, year: 1951, provenance: estimated,
            note: "No peace with Beijing; peace with Taipei to come in 1952."}
  other_threat: {value: 1.3, low: 0.65, high: 2.1, unit: ratio, year: 1951, provenance: estimated,
                 note: "The Soviet Union, for which the police reserve is raised."}
  # Belief, promise, opinion
  hub_trust: {value: 0.55, low: 0.38, high: 0.72, unit: probability, year: 1951, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.1, low: 0.04, high: 0.16, unit: share, year: 1951, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.376, low: 0.326, high: 0.426, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 55, low: 38, high: 72, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.15, low: 0, high: 0.31, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.98, low: 0.83, high: 1, unit: share, year: 1951, provenance: estimated,
                 note: "Article 9 and no army."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Yoshida."}
  government_spread: {value: 0.3, low: 0.2, high: 0.41, unit: share, year: 1951, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.4, low: 0.22, high: 0.64, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.08, low: 0, high: 0.18, unit: share, year: 1951, provenance: estimated,
                    note: "Laboratories closed by the occupation."}
  nuclear_support: {value: 0.03, low: 0, high: 0.21, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1, low: 0.4, high: 2.4, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
