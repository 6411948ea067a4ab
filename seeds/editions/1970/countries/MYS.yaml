# Malaysia as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Malaysia
role: spoke
posture: {value: hedge, year: 1970, source: [fpda-1971], provenance: estimated,
          note: "As the record in history/ codes it, for little was done with the US itself. Under the defence agreement with Britain, and with Australian and New Zealand forces, until the Five Power arrangements of 1971; neutrality is proposed in 1970."}
treaty: {value: none, year: 1970, source: [fpda-1971], provenance: published, note: "None with the US; the Anglo-Malaysian agreement is not counted here."}
parameters:
  # Size and growth
  gdp: {value: 3.86, low: 3.55, high: 4.17, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 3.864, a gap of 0.1%."}
  gdp_ppp: {value: 43, low: 33.5, high: 52.5, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 3300 dollars of 2011 a head, times 10.8 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 2.7, low: 0.2, high: 4.7, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 6% a year; less 3.27 for people of working age. What came later is not used."}
  working_age_change: {value: 62, low: 58, high: 66, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 16.6, low: 15.8, high: 17.4, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 5.17, low: 4.65, high: 5.79, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 36, low: 28.8, high: 43.2, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 1.68 billion (Correlates of War) over GDP give 43.6%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 1.3, low: 0.3, high: 2.3, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 17, low: 14.4, high: 19.6, unit: percent, year: 1970, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 2, low: 1, high: 3.4, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.013, low: 0.011, high: 0.0156, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.22, low: 0.1, high: 0.34, unit: share, year: 1970, provenance: estimated,
            note: "Beijing's radio and aid for the communist party's rebels; no relations until 1974."}
  other_threat: {value: 0.4, low: 0.2, high: 0.64, unit: ratio, year: 1970, provenance: estimated,
                 note: "Sabah, riots of 1969."}
  # Belief, promise, opinion
  hub_trust: {value: 0.38, low: 0.21, high: 0.55, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.1, low: 0.04, high: 0.16, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.148, low: 0.098, high: 0.198, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 62, low: 45, high: 79, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged: divided by race."}
  # Politics and law at home
  nonalignment: {value: 0.5, low: 0.34, high: 0.66, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.12, low: 0, high: 0.27, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Razak, about to turn to neutrality."}
  government_spread: {value: 0.25, low: 0.13, high: 0.41, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.1, low: 0.055, high: 0.16, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.5, low: 0.16, high: 1.4, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
