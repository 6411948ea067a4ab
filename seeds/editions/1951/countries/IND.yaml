# India as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: India
role: spoke
posture: {value: hedge, year: 1951, source: [frus], provenance: estimated,
          note: "Non-alignment stated and lived: recognises Beijing, mediates over Korea, stays away from the peace with Japan."}
treaty: {value: none, year: 1951, source: [us-treaties-in-force], provenance: published, note: "None with the US."}
parameters:
  # Size and growth
  gdp: {value: 21, low: 16.8, high: 25.2, unit: billion_usd, year: 1951, source: [un-statistical-yearbook], provenance: estimated,
        note: "National income of the time at the official rate, rounded; not re-checked."}
  gdp_ppp: {value: 433, low: 303, high: 563, unit: billion_intl_usd, year: 1951, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 990 dollars of 2011 a head, times 363 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 0.9, low: -1.6, high: 2.9, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 2.5% a year; less 1.61 for people of working age. What came later is not used."}
  working_age_change: {value: 27, low: 23, high: 31, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 21, low: 20.2, high: 21.8, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.8, low: 1.3, high: 2.4, unit: percent_of_gdp, year: 1951, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 0.38 billion (Correlates of War) over GDP gives 1.8%."}
  exports_gdp: {value: 7.3, low: 5.84, high: 8.76, unit: percent_of_gdp, year: 1951, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 1.57 billion (Correlates of War) over GDP give 7.5%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0.8, low: 0, high: 1.8, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                            note: "Taken as it stands; other editions count by other sources."}
  export_share_hub: {value: 20.3, low: 17.3, high: 23.3, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.041, low: 0.0348, high: 0.0492, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.22, low: 0.1, high: 0.34, unit: share, year: 1951, provenance: estimated,
            note: "Tibet taken in 1950-51, a border that Beijing has not accepted."}
  other_threat: {value: 1.4, low: 0.7, high: 2.2, unit: ratio, year: 1951, provenance: estimated,
                 note: "Pakistan: Kashmir, armies massed in summer 1951."}
  # Belief, promise, opinion
  hub_trust: {value: 0.15, low: 0.02, high: 0.32, unit: probability, year: 1951, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.02, low: 0.008, high: 0.032, unit: share, year: 1951, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.312, low: 0.262, high: 0.362, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 35, low: 18, high: 52, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.95, low: 0.79, high: 1, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.3, low: 0.15, high: 0.45, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.1, low: -0.35, high: 0.15, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Nehru."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.05, low: 0.028, high: 0.08, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.15, low: 0.05, high: 0.25, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.06, low: 0, high: 0.24, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.6, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
