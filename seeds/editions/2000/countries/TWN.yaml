# Taiwan as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Taiwan
role: spoke
posture: {value: network, year: 2000, source: [taiwan-relations-act], provenance: estimated,
          note: "No treaty; US carriers came in 1996; arms and contacts of staffs grow."}
treaty: {value: none, year: 1980, source: [taiwan-relations-act], provenance: published, note: "The treaty of 1954 lapsed at the start of 1980."}
parameters:
  # Size and growth
  gdp: {value: 331, low: 314, high: 348, unit: billion_usd, year: 2000, source: [dgbas, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 331.5, a gap of 0.2%."}
  gdp_ppp: {value: 789, low: 671, high: 931, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1743 of 2024, dollars of 2021, taken back by real growth since, a factor of 2.21 (rounded)."}
  growth_per_worker: {value: 4.7, low: 2.9, high: 6, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5.5% a year; less 0.76 for people of working age. What came later is not used."}
  working_age_change: {value: 12, low: 9, high: 15, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 31.5, low: 30.7, high: 32.3, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.66, low: 2.39, high: 2.98, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 32, low: 27.8, high: 36.2, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 169 billion (Correlates of War) over GDP give 51.0%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 24, low: 17, high: 28, unit: percent, year: 2000, source: [taiwan-customs], provenance: estimated,
                            note: "With Hong Kong, 21%, most of which goes on; 3% direct."}
  export_share_hub: {value: 23.5, low: 20, high: 27, unit: percent, year: 2000, source: [taiwan-customs], provenance: estimated,
                     note: "Taiwan's customs; the Fund does not count it. Rounded, not re-checked."}
  hub_tariff: {value: 2.6, low: 1.3, high: 4.4, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0, low: 0, high: 0.05, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 1, low: 0.9, high: 1, unit: share, year: 2000, provenance: estimated,
            note: "Existence at stake: missiles of 1995-96, the two-state words of 1999, Chen elected in March 2000."}
  other_threat: {value: 0.02, low: 0.01, high: 0.032, unit: ratio, year: 2000, provenance: estimated,
                 note: "Judged: threats of others as a ratio to China's."}
  # Belief, promise, opinion
  hub_trust: {value: 0.55, low: 0.38, high: 0.72, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.42, low: 0.17, high: 0.67, unit: share, year: 2000, provenance: estimated,
              note: "Taiwan Relations Act and two carriers in 1996."}
  regime: {value: 0.774, low: 0.724, high: 0.824, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 65, low: 48, high: 82, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.05, low: 0, high: 0.21, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Chen Shui-bian, elected in March 2000, at first moderate."}
  government_spread: {value: 0.55, low: 0.29, high: 0.89, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.15, low: 0.083, high: 0.24, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.4, low: 0.3, high: 0.5, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.25, low: 0.17, high: 0.43, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.24, high: 1.8, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
