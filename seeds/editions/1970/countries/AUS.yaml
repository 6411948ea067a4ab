# Australia as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Australia
role: spoke
posture: {value: ally, year: 1970, source: [us-treaties-in-force], provenance: estimated,
          note: "ANZUS ally with a task force in Vietnam, troops in Malaysia and Singapore."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "ANZUS, in force since 1952; SEATO since 1954."}
parameters:
  # Size and growth
  gdp: {value: 42, low: 38.6, high: 45.4, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 43.07, a gap of 2.5%."}
  gdp_ppp: {value: 289, low: 225, high: 353, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 19200 dollars of 2011 a head, times 12.5 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 3.3, low: 0.8, high: 5.3, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 1.71 for people of working age. What came later is not used."}
  working_age_change: {value: 29, low: 25, high: 33, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 27, low: 26.2, high: 27.8, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.97, low: 2.67, high: 3.33, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 12.5, low: 10, high: 15, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 4.78 billion (Correlates of War) over GDP give 11.4%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 2.7, low: 1.7, high: 3.7, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 13.6, low: 11.6, high: 15.6, unit: percent, year: 1970, provenance: estimated,
                     note: "Judged; no report."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.559, low: 0.475, high: 0.671, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.04, low: 0, high: 0.16, unit: share, year: 1970, provenance: estimated,
            note: "No quarrel but the war in Vietnam; no relations until 1972."}
  other_threat: {value: 0.5, low: 0.25, high: 0.8, unit: ratio, year: 1970, provenance: estimated,
                 note: "North Vietnam's advance, an Indonesia only lately turned friend."}
  # Belief, promise, opinion
  hub_trust: {value: 0.6, low: 0.43, high: 0.77, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.858, low: 0.808, high: 0.908, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 65, low: 48, high: 82, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.04, low: 0, high: 0.2, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.03, low: 0, high: 0.18, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.4, low: 0.15, high: 0.65, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Gorton, with the US in Vietnam."}
  government_spread: {value: 0.3, low: 0.2, high: 0.41, unit: share, year: 1970, provenance: estimated,
                      note: "Labor would leave Vietnam and recognise Beijing."}
  government_turnover: {value: 0.3, low: 0.17, high: 0.48, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.35, low: 0.25, high: 0.45, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.25, low: 0.17, high: 0.43, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.3, low: 0.56, high: 3, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
