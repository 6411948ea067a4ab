# Indonesia as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Indonesia
role: spoke
posture: {value: hedge, year: 1951, source: [frus], provenance: estimated,
          note: "Independent and active; the Sukiman cabinet takes American aid, jails communists, and falls over it in February 1952."}
treaty: {value: none, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 7, low: 4, high: 10, unit: billion_usd, year: 1951, source: [un-statistical-yearbook], provenance: estimated,
        note: "Within a factor of two: three rates of exchange. National income of the time at the official rate, rounded; not re-checked."}
  gdp_ppp: {value: 127, low: 88.9, high: 165, unit: billion_intl_usd, year: 1951, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1300 dollars of 2011 a head, times 80.7 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 0.9, low: -1.6, high: 2.9, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3% a year; less 2.07 for people of working age. What came later is not used."}
  working_age_change: {value: 36, low: 32, high: 40, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 19.4, low: 18.6, high: 20.2, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.5, low: 2.4, high: 4.7, unit: percent_of_gdp, year: 1951, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 0.29 billion (Correlates of War) over GDP gives 4.1%."}
  exports_gdp: {value: 12, low: 9.6, high: 14.4, unit: percent_of_gdp, year: 1951, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 0.829 billion (Correlates of War) over GDP give 11.8%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0, low: 0, high: 0.3, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 34.5, low: 29.3, high: 39.7, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 2, low: 1, high: 3.4, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.015, low: 0.0127, high: 0.018, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.08, low: 0, high: 0.2, unit: share, year: 1951, provenance: estimated,
            note: "Envoys since 1950; the Chinese minority."}
  other_threat: {value: 0.8, low: 0.4, high: 1.3, unit: ratio, year: 1951, provenance: estimated,
                 note: "The Dutch in New Guinea, rebels at home."}
  # Belief, promise, opinion
  hub_trust: {value: 0.2, low: 0.03, high: 0.37, unit: probability, year: 1951, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.03, low: 0.012, high: 0.048, unit: share, year: 1951, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.262, low: 0.212, high: 0.312, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 35, low: 18, high: 52, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.85, low: 0.69, high: 1, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.35, low: 0.2, high: 0.5, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.2, low: -0.05, high: 0.45, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Sukiman, the most Western of the cabinets."}
  government_spread: {value: 0.4, low: 0.26, high: 0.54, unit: share, year: 1951, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.9, low: 0.5, high: 1.4, unit: per_year, year: 1951, provenance: estimated,
                        note: "A cabinet a year."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.35, low: 0.12, high: 0.96, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
