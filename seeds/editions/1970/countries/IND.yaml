# India as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: India
role: spoke
posture: {value: hedge, year: 1970, source: [frus], provenance: estimated,
          note: "Non-aligned; arms from Moscow since 1962; the treaty with it comes in August 1971."}
treaty: {value: none, year: 1970, source: [us-treaties-in-force], provenance: published, note: "None with the US."}
parameters:
  # Size and growth
  gdp: {value: 60.5, low: 55.7, high: 65.3, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: estimated,
        note: "Checked against military spending over its share of GDP (SIPRI): 57.55, a gap of 4.9%."}
  gdp_ppp: {value: 924, low: 721, high: 1130, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1380 dollars of 2011 a head, times 555 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 1.2, low: -1.3, high: 3.2, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3.8% a year; less 2.56 for people of working age. What came later is not used."}
  working_age_change: {value: 46, low: 42, high: 50, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18.6, low: 17.8, high: 19.4, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.19, low: 2.87, high: 3.57, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 3.6, low: 2.88, high: 4.32, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 2.02 billion (Correlates of War) over GDP give 3.3%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0, low: 0, high: 0.5, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 15.7, low: 13.3, high: 18.1, unit: percent, year: 1970, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 8, low: 4, high: 14, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.039, low: 0.0331, high: 0.0468, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.62, low: 0.5, high: 0.74, unit: share, year: 1970, provenance: estimated,
            note: "War of 1962, fighting at Nathu La in 1967, Beijing behind Pakistan."}
  other_threat: {value: 1.1, low: 0.55, high: 1.8, unit: ratio, year: 1970, provenance: estimated,
                 note: "Pakistan: war of 1965, the next one near."}
  # Belief, promise, opinion
  hub_trust: {value: 0.15, low: 0.02, high: 0.32, unit: probability, year: 1970, provenance: estimated,
              note: "The US arms Pakistan again in 1970."}
  guarantee: {value: 0.02, low: 0.008, high: 0.032, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.659, low: 0.609, high: 0.709, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 75, low: 58, high: 92, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.9, low: 0.74, high: 1, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.3, low: -0.55, high: -0.05, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Indira Gandhi, leaning on Moscow."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.6, low: 0.5, high: 0.7, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.5, low: 0.42, high: 0.68, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "First test in 1974."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.6, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
