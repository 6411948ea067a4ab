# Philippines as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Philippines
role: spoke
posture: {value: ally, year: 1951, source: [us-treaties-in-force], provenance: estimated,
          note: "Signs the Mutual Defense Treaty in August 1951; bases of the US for 99 years; a battalion in Korea."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Signed in August 1951, in force from August 1952: counted as in force."}
parameters:
  # Size and growth
  gdp: {value: 3.4, low: 2.72, high: 4.08, unit: billion_usd, year: 1951, source: [un-statistical-yearbook], provenance: estimated,
        note: "National income of the time at the official rate, rounded; not re-checked."}
  gdp_ppp: {value: 43.4, low: 30.4, high: 56.4, unit: billion_intl_usd, year: 1951, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1720 dollars of 2011 a head, times 20.9 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 2.1, low: -0.4, high: 4.1, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 2.88 for people of working age. What came later is not used."}
  working_age_change: {value: 53, low: 49, high: 57, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 17.4, low: 16.6, high: 18.2, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.7, low: 1.2, high: 2.3, unit: percent_of_gdp, year: 1951, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 0.05 billion (Correlates of War) over GDP gives 1.4%."}
  exports_gdp: {value: 12, low: 9.6, high: 14.4, unit: percent_of_gdp, year: 1951, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 0.407 billion (Correlates of War) over GDP give 12.0%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0.2, low: 0, high: 1.2, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                            note: "Taken as it stands; other editions count by other sources."}
  export_share_hub: {value: 74.9, low: 63.7, high: 86.1, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 0.5, low: 0.25, high: 0.85, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 12.755, low: 10.8, high: 15.3, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.08, low: 0, high: 0.2, unit: share, year: 1951, provenance: estimated,
            note: "At war with Chinese troops in Korea; the Chinese minority watched."}
  other_threat: {value: 0.5, low: 0.25, high: 0.8, unit: ratio, year: 1951, provenance: estimated,
                 note: "The Huk rising, and Japan."}
  # Belief, promise, opinion
  hub_trust: {value: 0.66, low: 0.49, high: 0.83, unit: probability, year: 1951, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.1, low: 0.04, high: 0.16, unit: share, year: 1951, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.346, low: 0.296, high: 0.396, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 68, low: 51, high: 85, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.06, low: 0, high: 0.22, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.1, low: 0, high: 0.25, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Quirino, author of the call for a Pacific pact in 1949."}
  government_spread: {value: 0.2, low: 0.13, high: 0.27, unit: share, year: 1951, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.25, low: 0.14, high: 0.4, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.06, low: 0, high: 0.24, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.6, low: 0.56, high: 3.6, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
