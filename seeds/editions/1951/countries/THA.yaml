# Thailand as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Thailand
role: spoke
posture: {value: network, year: 1951, source: [frus], provenance: estimated,
          note: "First in Asia to send troops to Korea; military aid since October 1950, no treaty."}
treaty: {value: none, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Aid agreement of 1950, no duty; the Manila Pact comes in 1954."}
parameters:
  # Size and growth
  gdp: {value: 1.4, low: 1.1, high: 2, unit: billion_usd, year: 1951, source: [un-statistical-yearbook], provenance: estimated,
        note: "National income of the time at the official rate, rounded; not re-checked."}
  gdp_ppp: {value: 32.2, low: 22.5, high: 41.9, unit: billion_intl_usd, year: 1951, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1320 dollars of 2011 a head, times 20.2 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 1.5, low: -1, high: 3.5, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 4% a year; less 2.51 for people of working age. What came later is not used."}
  working_age_change: {value: 45, low: 41, high: 49, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18, low: 17.2, high: 18.8, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.5, low: 1.8, high: 3.4, unit: percent_of_gdp, year: 1951, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 0.02 billion (Correlates of War) over GDP gives 1.5%."}
  exports_gdp: {value: 23, low: 18.4, high: 27.6, unit: percent_of_gdp, year: 1951, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 0.367 billion (Correlates of War) over GDP give 26.2%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0, low: 0, high: 0.5, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 40.1, low: 34.1, high: 46.1, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 1, low: 0.5, high: 1.7, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.068, low: 0.0578, high: 0.0816, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.15, low: 0.03, high: 0.27, unit: share, year: 1951, provenance: estimated,
            note: "Fear of the Chinese minority and of Pridi in exile."}
  other_threat: {value: 0.5, low: 0.25, high: 0.8, unit: ratio, year: 1951, provenance: estimated,
                 note: "The Viet Minh at the Mekong."}
  # Belief, promise, opinion
  hub_trust: {value: 0.45, low: 0.28, high: 0.62, unit: probability, year: 1951, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.12, low: 0.048, high: 0.19, unit: share, year: 1951, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.132, low: 0.082, high: 0.182, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 55, low: 38, high: 72, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.2, low: 0.04, high: 0.36, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.12, low: 0, high: 0.27, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.2, low: -0.05, high: 0.45, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Phibun."}
  government_spread: {value: 0.35, low: 0.18, high: 0.56, unit: share, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.35, low: 0.19, high: 0.56, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.4, low: 0.12, high: 1.2, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
