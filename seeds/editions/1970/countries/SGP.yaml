# Singapore as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Singapore
role: spoke
posture: {value: hedge, year: 1970, source: [fpda-1971], provenance: estimated,
          note: "As the record in history/ codes it, which is doubtful there. Britain's bases until 1971; Australian and New Zealand forces; repairs US ships in the war."}
treaty: {value: none, year: 1970, source: [us-treaties-in-force], provenance: published, note: "None with the US."}
parameters:
  # Size and growth
  gdp: {value: 1.92, low: 1.77, high: 2.07, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 1.92, a gap of 0.0%."}
  gdp_ppp: {value: 18, low: 14, high: 22, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 7100 dollars of 2011 a head, times 2.1 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 5.8, low: 3.3, high: 7.8, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 9% a year; less 3.18 for people of working age. What came later is not used."}
  working_age_change: {value: 60, low: 56, high: 64, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18.8, low: 18, high: 19.6, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 5.4, low: 4.86, high: 6.05, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 45, low: 30, high: 60, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 1.56 billion (Correlates of War) over GDP give 81.0%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 1.5, low: 0.5, high: 2.5, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 11.1, low: 9.44, high: 12.8, unit: percent, year: 1970, provenance: estimated,
                     note: "Judged; no report."}
  hub_tariff: {value: 8, low: 4, high: 14, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.01, low: 0.0085, high: 0.012, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.12, low: 0, high: 0.24, unit: share, year: 1970, provenance: estimated,
            note: "Feared as a third China; no relations until 1990."}
  other_threat: {value: 0.7, low: 0.35, high: 1.1, unit: ratio, year: 1970, provenance: estimated,
                 note: "Malaysia and Indonesia, five years after both quarrels."}
  # Belief, promise, opinion
  hub_trust: {value: 0.45, low: 0.28, high: 0.62, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.12, low: 0.048, high: 0.19, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.316, low: 0.266, high: 0.366, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 45, low: 28, high: 62, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.4, low: 0.24, high: 0.56, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.1, low: 0, high: 0.25, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Lee Kuan Yew, who wants the US in Vietnam."}
  government_spread: {value: 0.1, low: 0.04, high: 0.18, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.04, low: 0.022, high: 0.064, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 2, low: 0.8, high: 4.8, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
