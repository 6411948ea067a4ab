# New Zealand as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: New Zealand
role: spoke
posture: {value: ally, year: 1970, source: [us-treaties-in-force], provenance: estimated,
          note: "ANZUS ally with guns in Vietnam and a battalion in Singapore."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "ANZUS, in force since 1952; SEATO since 1954."}
parameters:
  # Size and growth
  gdp: {value: 6.6, low: 6.07, high: 7.13, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 6.532, a gap of 1.0%."}
  gdp_ppp: {value: 60.4, low: 47.1, high: 73.7, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 17900 dollars of 2011 a head, times 2.8 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 1.9, low: -0.6, high: 3.9, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3.5% a year; less 1.55 for people of working age. What came later is not used."}
  working_age_change: {value: 26, low: 22, high: 30, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 25.2, low: 24.4, high: 26, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.63, low: 2.37, high: 2.95, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 20, low: 16, high: 24, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 1.21 billion (Correlates of War) over GDP give 18.4%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0.3, low: 0, high: 0.8, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 19.5, low: 16.6, high: 22.4, unit: percent, year: 1970, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 6, low: 3, high: 10, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.157, low: 0.133, high: 0.188, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.03, low: 0, high: 0.15, unit: share, year: 1970, provenance: estimated,
            note: "No quarrel but the war in Vietnam."}
  other_threat: {value: 0.3, low: 0.15, high: 0.48, unit: ratio, year: 1970, provenance: estimated,
                 note: "None near."}
  # Belief, promise, opinion
  hub_trust: {value: 0.55, low: 0.38, high: 0.72, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.847, low: 0.797, high: 0.897, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 62, low: 45, high: 79, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.06, low: 0, high: 0.22, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.05, low: 0, high: 0.2, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Holyoake."}
  government_spread: {value: 0.3, low: 0.2, high: 0.41, unit: share, year: 1970, provenance: estimated,
                      note: "Labour would leave Vietnam and recognise Beijing."}
  government_turnover: {value: 0.25, low: 0.14, high: 0.4, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.06, low: 0, high: 0.24, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.1, low: 0.4, high: 2.4, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
