# South Korea as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: South Korea
role: spoke
posture: {value: network, year: 1951, source: [frus], provenance: estimated,
          note: "The US fights here with eight divisions under the United Nations, but has signed no treaty; that comes in 1953."}
treaty: {value: none, year: 1951, source: [us-treaties-in-force], provenance: published, note: "None before 1953: help by a decision of the United Nations."}
parameters:
  # Size and growth
  gdp: {value: 1.3, low: 0.8, high: 2, unit: billion_usd, year: 1951, source: [un-statistical-yearbook], provenance: estimated,
        note: "National income of the time at the official rate, rounded; not re-checked."}
  gdp_ppp: {value: 26.8, low: 18.8, high: 34.8, unit: billion_intl_usd, year: 1951, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1100 dollars of 2011 a head, times 20.2 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 2, low: -0.5, high: 4, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 4% a year; less 2.02 for people of working age. What came later is not used."}
  working_age_change: {value: 35, low: 31, high: 39, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18.3, low: 17.5, high: 19.1, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 8, low: 5.6, high: 11, unit: percent_of_gdp, year: 1951, source: [cow-nmc], provenance: estimated,
                   note: "At war, most of it paid by the US. Judged, above the count. Spending of 0.04 billion (Correlates of War) over GDP gives 3.0%."}
  exports_gdp: {value: 1.2, low: 0.96, high: 1.44, unit: percent_of_gdp, year: 1951, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 0.011 billion (Correlates of War) over GDP give 0.8%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0, low: 0, high: 0.1, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 36.4, low: 30.9, high: 41.9, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 326.863, low: 278, high: 392, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.9, low: 0.75, high: 1, unit: share, year: 1951, provenance: estimated,
            note: "A Chinese army of more than half a million stands on the front."}
  other_threat: {value: 1, low: 0.5, high: 1.6, unit: ratio, year: 1951, provenance: estimated,
                 note: "North Korea, rebuilt by Moscow."}
  # Belief, promise, opinion
  hub_trust: {value: 0.58, low: 0.41, high: 0.75, unit: probability, year: 1951, provenance: estimated,
              note: "They came; Rhee fears that they will settle for a truce."}
  guarantee: {value: 0.8, low: 0.6, high: 1, unit: share, year: 1951, provenance: estimated,
              note: "No treaty, and 327 thousand men who fight."}
  regime: {value: 0.253, low: 0.203, high: 0.303, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 95, low: 78, high: 100, unit: percent, year: 1951, provenance: estimated,
                            note: "An enemy army on the soil."}
  # Politics and law at home
  nonalignment: {value: 0.03, low: 0, high: 0.19, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.05, low: 0, high: 0.2, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.4, low: 0.15, high: 0.65, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Rhee, who wants to march north."}
  government_spread: {value: 0.15, low: 0.098, high: 0.2, unit: share, year: 1951, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.1, low: 0.055, high: 0.16, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.12, low: 0.04, high: 0.3, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.28, high: 1.8, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
