# South Korea as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: South Korea
role: spoke
posture: {value: ally, year: 1970, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally with two divisions in Vietnam; the US takes one of its two divisions out of Korea in 1970-71."}
treaty: {value: in_force, year: 1953, source: [us-treaties-in-force], provenance: published, note: "Mutual Defense Treaty of 1953."}
parameters:
  # Size and growth
  gdp: {value: 9, low: 8.28, high: 9.72, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 8.776, a gap of 2.5%."}
  gdp_ppp: {value: 132, low: 103, high: 161, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 3400 dollars of 2011 a head, times 32.2 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 5.6, low: 3.1, high: 7.6, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 8.5% a year; less 2.88 for people of working age. What came later is not used."}
  working_age_change: {value: 53, low: 49, high: 57, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18.1, low: 17.3, high: 18.9, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 4.4, low: 3.96, high: 4.93, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 9.5, low: 7.6, high: 11.4, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 0.842 billion (Correlates of War) over GDP give 9.4%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0, low: 0, high: 0.2, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 46.7, low: 39.7, high: 53.7, unit: percent, year: 1970, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 14, low: 7, high: 24, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 52.283, low: 44.4, high: 62.7, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.35, low: 0.23, high: 0.47, unit: share, year: 1970, provenance: estimated,
            note: "Beijing fought here in 1950-53 and stands by the North."}
  other_threat: {value: 1.4, low: 0.7, high: 2.2, unit: ratio, year: 1970, provenance: estimated,
                 note: "North Korea: raid on the Blue House and the Pueblo in 1968."}
  # Belief, promise, opinion
  hub_trust: {value: 0.58, low: 0.41, high: 0.75, unit: probability, year: 1970, provenance: estimated,
              note: "The Nixon doctrine and the division that goes shake it."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.279, low: 0.229, high: 0.329, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 88, low: 71, high: 100, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.04, low: 0, high: 0.2, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.1, low: 0, high: 0.25, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Park Chung-hee."}
  government_spread: {value: 0.5, low: 0.26, high: 0.8, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.06, low: 0.033, high: 0.096, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.12, low: 0.02, high: 0.22, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.3, low: 0.22, high: 0.48, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.28, high: 1.8, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
