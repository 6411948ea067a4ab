# Philippines as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Philippines
role: spoke
posture: {value: ally, year: 1970, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally with the great bases at Clark and Subic, feeding the war in Vietnam."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Mutual Defense Treaty of 1951; SEATO since 1954."}
parameters:
  # Size and growth
  gdp: {value: 7, low: 6.44, high: 7.56, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: estimated,
        note: "Checked against military spending over its share of GDP (SIPRI): 7.188, a gap of 2.7%."}
  gdp_ppp: {value: 124, low: 96.7, high: 151, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 2800 dollars of 2011 a head, times 36.7 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 1.8, low: -0.7, high: 3.8, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 3.18 for people of working age. What came later is not used."}
  working_age_change: {value: 60, low: 56, high: 64, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 16.4, low: 15.6, high: 17.2, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.16, low: 1.94, high: 2.42, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 17, low: 13.6, high: 20.4, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 1.04 billion (Correlates of War) over GDP give 14.9%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0, low: 0, high: 0.3, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 48.6, low: 41.3, high: 55.9, unit: percent, year: 1970, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 3, low: 1.5, high: 5.1, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 23.44, low: 19.9, high: 28.1, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.25, low: 0.13, high: 0.37, unit: share, year: 1970, provenance: estimated,
            note: "Maoist rebels since 1969; first claims in the Spratlys in 1970-71."}
  other_threat: {value: 0.2, low: 0.1, high: 0.32, unit: ratio, year: 1970, provenance: estimated,
                 note: "Sabah quarrel, rebels."}
  # Belief, promise, opinion
  hub_trust: {value: 0.58, low: 0.41, high: 0.75, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.05, low: 0.02, high: 0.08, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.353, low: 0.303, high: 0.403, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 60, low: 43, high: 77, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.1, low: 0, high: 0.26, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.12, low: 0, high: 0.27, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.2, low: -0.05, high: 0.45, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Marcos, who sells the bases dearly."}
  government_spread: {value: 0.6, low: 0.31, high: 0.97, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.03, low: 0, high: 0.13, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.6, low: 0.56, high: 3.6, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
