# Burma as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Burma
role: spoke
posture: {value: hedge, year: 1970, source: [frus], provenance: estimated,
          note: "The strictest neutrality, closed to all; fights Beijing's communist rebels in the north-east since 1968."}
treaty: {value: none, year: 1970, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 2.2, low: 2.02, high: 2.38, unit: billion_usd, year: 1970, source: [sipri-milex], provenance: estimated,
        note: "Checked against military spending over its share of GDP (SIPRI): 2.192, a gap of 0.4%."}
  gdp_ppp: {value: 33.2, low: 25.9, high: 40.5, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1020 dollars of 2011 a head, times 27 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 0.2, low: -2.3, high: 2.2, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 2.7% a year; less 2.46 for people of working age. What came later is not used."}
  working_age_change: {value: 44, low: 40, high: 48, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18.4, low: 17.6, high: 19.2, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 5.6, low: 5.04, high: 6.27, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 4.8, low: 3.84, high: 5.76, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 0.106 billion (Correlates of War) over GDP give 4.8%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 2, low: 0, high: 5, unit: percent, year: 1970, provenance: estimated,
                            note: "Stopped in 1967."}
  export_share_hub: {value: 0.9, low: 0, high: 1.9, unit: percent, year: 1970, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 3, low: 1.5, high: 5.1, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.013, low: 0.011, high: 0.0156, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.5, low: 0.38, high: 0.62, unit: share, year: 1970, provenance: estimated,
            note: "Riots of 1967, and a communist army from across the border in 1968; envoys return in 1970-71."}
  other_threat: {value: 0.3, low: 0.15, high: 0.48, unit: ratio, year: 1970, provenance: estimated,
                 note: "Rebels at home."}
  # Belief, promise, opinion
  hub_trust: {value: 0.15, low: 0.02, high: 0.32, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.01, low: 0.004, high: 0.016, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.069, low: 0.019, high: 0.119, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 68, low: 51, high: 85, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.98, low: 0.82, high: 1, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.5, low: 0.35, high: 0.65, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0, low: -0.25, high: 0.25, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Ne Win."}
  government_spread: {value: 0.1, low: 0.065, high: 0.14, unit: share, year: 1970, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.05, low: 0.028, high: 0.08, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.8, low: 0.24, high: 2.4, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
