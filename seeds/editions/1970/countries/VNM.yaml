# Vietnam (Hanoi) as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Vietnam (Hanoi)
role: spoke
posture: {value: accommodate, year: 1970, source: [atop, frus], provenance: estimated,
          note: "At war with the US, on Chinese rice and rifles and Soviet missiles; 170 thousand Chinese soldiers have just gone home."}
treaty: {value: none, year: 1970, source: [atop], provenance: published, note: "At war with the US."}
parameters:
  # Size and growth
  gdp: {value: 1.8, low: 1, high: 3.5, unit: billion_usd, year: 1970, provenance: estimated,
        note: "Northern half: about 85 dollars a head, judged."}
  gdp_ppp: {value: 26.8, low: 20.9, high: 32.7, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1050 dollars of 2011 a head, times 21.2 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: -0.7, low: -3.2, high: 1.3, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 2% a year; less 2.74 for people of working age. What came later is not used."}
  working_age_change: {value: 50, low: 46, high: 54, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 17, low: 16.2, high: 17.8, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 18, low: 13, high: 24, unit: percent_of_gdp, year: 1970, source: [cow-nmc], provenance: estimated,
                   note: "At war, with allies' aid beside it. Judged, lower than the count. Spending of 0.58 billion (Correlates of War) over GDP gives 32.2%."}
  exports_gdp: {value: 2, low: 1, high: 4, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "A few hundred million at most."}
  export_share_challenger: {value: 25, low: 10, high: 40, unit: percent, year: 1970, provenance: estimated,
                            note: "Little was sold: to China, the Soviet Union and Japan."}
  export_share_hub: {value: 0, low: 0, high: 0, unit: percent, year: 1970, provenance: estimated,
                     note: "An enemy: no trade."}
  hub_tariff: {value: 40, low: 20, high: 68, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged. An enemy: no trade."}
  # Presence and threats
  hub_troops: {value: 0, low: 0, high: 0, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: estimated,
               note: "The 410 thousand in Saigon's half fight against it and are no presence that protects it."}
  dispute: {value: 0.15, low: 0.03, high: 0.27, unit: share, year: 1970, provenance: estimated,
            note: "Old distrust, and Paracels held by Saigon; not in the open."}
  other_threat: {value: 3.5, low: 1.8, high: 5.6, unit: ratio, year: 1970, provenance: estimated,
                 note: "The US and Saigon."}
  # Belief, promise, opinion
  hub_trust: {value: 0.03, low: 0.02, high: 0.2, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0, low: 0, high: 0.03, unit: share, year: 1970, provenance: estimated,
              note: "None from an enemy."}
  regime: {value: 0.13, low: 0.08, high: 0.23, unit: share, year: 1970, source: [vdem], provenance: estimated,
           note: "Not scored for this year; judged by the first years that are."}
  challenger_unfavourable: {value: 35, low: 18, high: 52, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged: friend in the war."}
  # Politics and law at home
  nonalignment: {value: 0.2, low: 0.04, high: 0.36, unit: share, year: 1970, provenance: estimated,
                 note: "In the socialist camp, between its two heads."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.1, low: -0.35, high: 0.15, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Le Duan between Beijing and Moscow."}
  government_spread: {value: 0.15, low: 0.08, high: 0.24, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.05, low: 0.028, high: 0.08, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.8, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
