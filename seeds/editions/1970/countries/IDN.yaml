# Indonesia as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Indonesia
role: spoke
posture: {value: hedge, year: 1970, source: [frus, asean-secretariat], provenance: estimated,
          note: "Non-aligned by doctrine, anti-communist in deed since 1966; lives on Western loans; relations with Beijing frozen."}
treaty: {value: none, year: 1970, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 9.2, low: 8.46, high: 9.94, unit: billion_usd, year: 1970, source: [world-bank-wdi], provenance: published,
        note: "Rounded from the published series."}
  gdp_ppp: {value: 268, low: 209, high: 327, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1880 dollars of 2011 a head, times 118 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 2.1, low: -0.4, high: 4.1, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 2.88 for people of working age. What came later is not used."}
  working_age_change: {value: 53, low: 49, high: 57, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18, low: 17.2, high: 18.8, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.4, low: 2.4, high: 4.6, unit: percent_of_gdp, year: 1970, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 0.37 billion (Correlates of War) over GDP gives 4.0%."}
  exports_gdp: {value: 12.5, low: 10, high: 15, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 1.11 billion (Correlates of War) over GDP give 12.0%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0, low: 0, high: 0.5, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged; no report."}
  export_share_hub: {value: 17.4, low: 14.8, high: 20, unit: percent, year: 1970, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 2, low: 1, high: 3.4, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.034, low: 0.0289, high: 0.0408, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.2, low: 0.08, high: 0.32, unit: share, year: 1970, provenance: estimated,
            note: "Beijing is held to have backed the coup of 1965; relations frozen in 1967."}
  other_threat: {value: 0.3, low: 0.15, high: 0.48, unit: ratio, year: 1970, provenance: estimated,
                 note: "Rebels at home."}
  # Belief, promise, opinion
  hub_trust: {value: 0.32, low: 0.15, high: 0.49, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.06, low: 0.024, high: 0.096, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.187, low: 0.137, high: 0.237, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 80, low: 63, high: 97, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.8, low: 0.64, high: 0.96, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.3, low: 0.15, high: 0.45, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.4, low: 0.15, high: 0.65, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Suharto's new order."}
  government_spread: {value: 0.25, low: 0.13, high: 0.41, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.08, low: 0.044, high: 0.13, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.05, low: 0, high: 0.15, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.15, low: 0.07, high: 0.33, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.35, low: 0.12, high: 0.96, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
