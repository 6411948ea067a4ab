# Thailand as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Thailand
role: spoke
posture: {value: ally, year: 1970, source: [us-treaties-in-force], provenance: estimated,
          note: "Ally under the Manila Pact with 39 thousand US airmen, and a division in Vietnam."}
treaty: {value: in_force, year: 1954, source: [us-treaties-in-force], provenance: published, note: "Southeast Asia Collective Defense Treaty and the communique of 1962."}
parameters:
  # Size and growth
  gdp: {value: 7.09, low: 6.52, high: 7.66, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 7.087, a gap of 0.0%."}
  gdp_ppp: {value: 119, low: 92.8, high: 145, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 2700 dollars of 2011 a head, times 36.4 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 4.2, low: 1.7, high: 6.2, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 7.5% a year; less 3.31 for people of working age. What came later is not used."}
  working_age_change: {value: 63, low: 59, high: 67, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 16.9, low: 16.1, high: 17.7, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.06, low: 2.75, high: 3.43, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 14, low: 11.2, high: 16.8, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 0.71 billion (Correlates of War) over GDP give 10.0%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0, low: 0, high: 0.3, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 14.9, low: 12.7, high: 17.1, unit: percent, year: 1970, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 3, low: 1.5, high: 5.1, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 39.212, low: 33.3, high: 47.1, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.3, low: 0.18, high: 0.42, unit: share, year: 1970, provenance: estimated,
            note: "Beijing feeds the communist rising since 1965."}
  other_threat: {value: 0.9, low: 0.45, high: 1.4, unit: ratio, year: 1970, provenance: estimated,
                 note: "North Vietnam in Laos."}
  # Belief, promise, opinion
  hub_trust: {value: 0.5, low: 0.33, high: 0.67, unit: probability, year: 1970, provenance: estimated,
              note: "The Nixon doctrine and Laos shake it."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.153, low: 0.103, high: 0.203, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 68, low: 51, high: 85, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.2, low: 0.04, high: 0.36, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.1, low: 0, high: 0.25, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Thanom and Praphat."}
  government_spread: {value: 0.35, low: 0.18, high: 0.56, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.3, low: 0.17, high: 0.48, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.06, low: 0, high: 0.24, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.4, low: 0.12, high: 1.2, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
