# Taiwan as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Taiwan
role: spoke
posture: {value: ally, year: 1970, source: [us-treaties-in-force, cha-2010-powerplay], provenance: estimated,
          note: "Treaty ally with 9 thousand US personnel; holds China's seat until 1971; the strait patrol thins out in 1969."}
treaty: {value: in_force, year: 1954, source: [cha-2010-powerplay], provenance: published, note: "Mutual Defense Treaty of 1954."}
parameters:
  # Size and growth
  gdp: {value: 5.75, low: 5.29, high: 6.21, unit: billion_usd, year: 1970, source: [dgbas], provenance: estimated,
        note: "Rounded from the published series."}
  gdp_ppp: {value: 79.8, low: 62.2, high: 97.4, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 4500 dollars of 2011 a head, times 14.7 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 6.4, low: 3.9, high: 8.4, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 9% a year; less 2.65 for people of working age. What came later is not used."}
  working_age_change: {value: 48, low: 44, high: 52, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 19, low: 18.2, high: 19.8, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 8.4, low: 5.9, high: 11, unit: percent_of_gdp, year: 1970, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 0.48 billion (Correlates of War) over GDP gives 8.4%."}
  exports_gdp: {value: 20, low: 16, high: 24, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 1.4 billion (Correlates of War) over GDP give 24.3%; services added, re-exports and imported inputs taken out by judgement. Exports of 1.43 billion."}
  export_share_challenger: {value: 0, low: 0, high: 0, unit: percent, year: 1970, source: [taiwan-customs], provenance: estimated,
                            note: "None: trade is treason."}
  export_share_hub: {value: 38.1, low: 32.4, high: 43.8, unit: percent, year: 1970, source: [taiwan-customs], provenance: estimated,
                     note: "Taiwan's customs; the Fund does not count it. Rounded, not re-checked."}
  hub_tariff: {value: 13, low: 6.5, high: 22, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 8.813, low: 7.49, high: 10.6, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 1, low: 0.9, high: 1, unit: share, year: 1970, provenance: estimated,
            note: "Existence at stake: a civil war not ended."}
  other_threat: {value: 0.02, low: 0.01, high: 0.032, unit: ratio, year: 1970, provenance: estimated,
                 note: "None beside."}
  # Belief, promise, opinion
  hub_trust: {value: 0.55, low: 0.38, high: 0.72, unit: probability, year: 1970, provenance: estimated,
              note: "Firm until Kissinger goes to Beijing in July 1971."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.113, low: 0.063, high: 0.163, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 92, low: 75, high: 100, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.03, low: 0, high: 0.19, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.15, low: 0, high: 0.3, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.2, low: -0.05, high: 0.45, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Chiang Kai-shek."}
  government_spread: {value: 0.1, low: 0.065, high: 0.14, unit: share, year: 1970, provenance: estimated,
                      note: "One party under martial law."}
  government_turnover: {value: 0.04, low: 0.022, high: 0.064, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.25, low: 0.15, high: 0.35, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.3, low: 0.22, high: 0.48, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.24, high: 1.8, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
