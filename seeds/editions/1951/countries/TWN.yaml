# Taiwan as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Taiwan
role: spoke
posture: {value: network, year: 1951, source: [frus, cha-2010-powerplay], provenance: estimated,
          note: "The Seventh Fleet guards the strait since June 1950 and a military mission came in May 1951; no treaty before 1954."}
treaty: {value: none, year: 1951, source: [cha-2010-powerplay], provenance: published, note: "None before 1954."}
parameters:
  # Size and growth
  gdp: {value: 1.2, low: 0.8, high: 1.4, unit: billion_usd, year: 1951, source: [dgbas], provenance: estimated,
        note: "Rounded from the published series."}
  gdp_ppp: {value: 14.3, low: 10, high: 18.6, unit: billion_intl_usd, year: 1951, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 1500 dollars of 2011 a head, times 7.9 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 2.2, low: -0.3, high: 4.2, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 2.83 for people of working age. What came later is not used."}
  working_age_change: {value: 52, low: 48, high: 56, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 18.5, low: 17.7, high: 19.3, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 10, low: 7, high: 14, unit: percent_of_gdp, year: 1951, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 0.11 billion (Correlates of War) over GDP gives 9.2%."}
  exports_gdp: {value: 8, low: 6.4, high: 9.6, unit: percent_of_gdp, year: 1951, provenance: estimated,
                note: "Exports of about 98 million."}
  export_share_challenger: {value: 0, low: 0, high: 0, unit: percent, year: 1951, source: [taiwan-customs], provenance: estimated,
                            note: "None."}
  export_share_hub: {value: 6, low: 3, high: 12, unit: percent, year: 1951, source: [taiwan-customs], provenance: estimated,
                     note: "Little beside sugar to Japan."}
  hub_tariff: {value: 5, low: 2.5, high: 8.5, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.411, low: 0.349, high: 0.493, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 1, low: 0.9, high: 1, unit: share, year: 1951, provenance: estimated,
            note: "Existence at stake: the end of the civil war."}
  other_threat: {value: 0.02, low: 0.01, high: 0.032, unit: ratio, year: 1951, provenance: estimated,
                 note: "Judged: threats of others as a ratio to China's."}
  # Belief, promise, opinion
  hub_trust: {value: 0.45, low: 0.28, high: 0.62, unit: probability, year: 1951, provenance: estimated,
              note: "Written off in January 1950, guarded since June."}
  guarantee: {value: 0.35, low: 0.2, high: 0.55, unit: share, year: 1951, provenance: estimated,
              note: "An order to the fleet, and aid."}
  regime: {value: 0.076, low: 0.026, high: 0.126, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 95, low: 78, high: 100, unit: percent, year: 1951, provenance: estimated,
                            note: "The state that fled from it."}
  # Politics and law at home
  nonalignment: {value: 0.02, low: 0, high: 0.18, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.15, low: 0, high: 0.3, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Chiang Kai-shek."}
  government_spread: {value: 0.08, low: 0.052, high: 0.11, unit: share, year: 1951, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.04, low: 0.022, high: 0.064, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.01, low: 0, high: 0.11, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.12, low: 0.04, high: 0.3, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.24, high: 1.8, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
