# Taiwan as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Taiwan
role: spoke
posture: {value: network, year: 1990, source: [taiwan-relations-act], provenance: estimated,
          note: "No treaty since 1980; arms and statute of the US under the Taiwan Relations Act."}
treaty: {value: none, year: 1980, source: [taiwan-relations-act], provenance: published, note: "The treaty of 1954 lapsed at the start of 1980."}
parameters:
  # Size and growth
  gdp: {value: 167, low: 159, high: 175, unit: billion_usd, year: 1990, source: [dgbas, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 166.6, a gap of 0.2%."}
  gdp_ppp: {value: 415, low: 353, high: 490, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1743 of 2024, dollars of 2021, taken back by real growth since, a factor of 4.2 (rounded)."}
  growth_per_worker: {value: 5.8, low: 4, high: 7.1, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 7% a year; less 1.22 for people of working age. What came later is not used."}
  working_age_change: {value: 20, low: 17, high: 23, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 27, low: 26.2, high: 27.8, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 5.22, low: 4.7, high: 5.85, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 29, low: 25.2, high: 32.8, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 72.4 billion (Correlates of War) over GDP give 43.4%; services added, re-exports and imported inputs taken out by judgement. Exports of 67 billion as Taiwan's customs had it."}
  export_share_challenger: {value: 5, low: 3, high: 8, unit: percent, year: 1990, source: [taiwan-customs], provenance: estimated,
                            note: "Through Hong Kong only: re-exports of 3.3 billion over exports of 67; direct trade was banned."}
  export_share_hub: {value: 32.4, low: 27.5, high: 37.3, unit: percent, year: 1990, source: [taiwan-customs], provenance: estimated,
                     note: "Taiwan's customs; the Fund does not count it. Rounded, not re-checked."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0, low: 0, high: 0.05, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 1, low: 0.9, high: 1, unit: share, year: 1990, provenance: estimated,
            note: "Existence at stake; visits and trade allowed since 1987."}
  other_threat: {value: 0.02, low: 0.01, high: 0.032, unit: ratio, year: 1990, provenance: estimated,
                 note: "Judged: threats of others as a ratio to China's."}
  # Belief, promise, opinion
  hub_trust: {value: 0.48, low: 0.31, high: 0.65, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.35, low: 0.14, high: 0.56, unit: share, year: 1990, provenance: estimated,
              note: "Taiwan Relations Act, held down by the communique of 1982 on arms."}
  regime: {value: 0.265, low: 0.215, high: 0.315, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 75, low: 58, high: 92, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.05, low: 0, high: 0.21, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Lee Teng-hui, soon to end the state of war on paper."}
  government_spread: {value: 0.55, low: 0.29, high: 0.89, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.12, low: 0.066, high: 0.19, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.5, low: 0.4, high: 0.6, unit: share, year: 1990, provenance: estimated,
                    note: "A weapons project was stopped under pressure in 1988."}
  nuclear_support: {value: 0.3, low: 0.22, high: 0.48, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.24, high: 1.8, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
