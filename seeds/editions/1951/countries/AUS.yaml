# Australia as of 1951: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Australia
role: spoke
posture: {value: ally, year: 1951, source: [us-treaties-in-force], provenance: estimated,
          note: "Signs ANZUS in September 1951; a battalion and a squadron in Korea."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "ANZUS, signed in September 1951, in force from April 1952: counted as in force."}
parameters:
  # Size and growth
  gdp: {value: 7.9, low: 6.32, high: 9.48, unit: billion_usd, year: 1951, source: [sipri-milex], provenance: estimated,
        note: "Checked against military spending over its share of GDP (SIPRI): 7.871, a gap of 0.4%."}
  gdp_ppp: {value: 122, low: 85.4, high: 159, unit: billion_intl_usd, year: 1951, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 12000 dollars of 2011 a head, times 8.4 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 1.6, low: -0.9, high: 3.6, unit: percent_per_year, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3.5% a year; less 1.87 for people of working age. What came later is not used."}
  working_age_change: {value: 32, low: 28, high: 36, unit: percent_change, year: "1951-1966", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 30, low: 29.2, high: 30.8, unit: years, year: 1951, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.74, low: 3.37, high: 4.19, unit: percent_of_gdp, year: 1951, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 24, low: 19.2, high: 28.8, unit: percent_of_gdp, year: 1951, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 1.99 billion (Correlates of War) over GDP give 25.1%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0.1, low: 0, high: 1.1, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                            note: "Taken as it stands; other editions count by other sources."}
  export_share_hub: {value: 19, low: 16.1, high: 21.9, unit: percent, year: 1951, source: [cow-trade], provenance: published,
                     note: "Taken as it stands; other editions count by other sources."}
  hub_tariff: {value: 10, low: 5, high: 17, unit: tariff_percent, year: 1951, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 5.5% of all imports and 12.5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.018, low: 0.0153, high: 0.0216, unit: thousand_persons, year: 1951, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.04, low: 0, high: 0.16, unit: share, year: 1951, provenance: estimated,
            note: "At war with Chinese troops in Korea; no recognition."}
  other_threat: {value: 0.8, low: 0.4, high: 1.3, unit: ratio, year: 1951, provenance: estimated,
                 note: "A Japan that rises again: the reason for the treaty."}
  # Belief, promise, opinion
  hub_trust: {value: 0.52, low: 0.35, high: 0.69, unit: probability, year: 1951, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.1, low: 0.04, high: 0.16, unit: share, year: 1951, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.799, low: 0.749, high: 0.849, unit: share, year: 1951, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 75, low: 58, high: 92, unit: percent, year: 1951, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.03, low: 0, high: 0.19, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.03, low: 0, high: 0.18, unit: share, year: 1951, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 1951, provenance: estimated,
                           note: "Menzies, Spender and Casey."}
  government_spread: {value: 0.15, low: 0.098, high: 0.2, unit: share, year: 1951, provenance: estimated,
                      note: "Judged by the distance between the parties and factions that could govern."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 1951, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.1, low: 0, high: 0.2, unit: share, year: 1951, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.12, low: 0.04, high: 0.3, unit: share, year: 1951, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1951, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.3, low: 0.56, high: 3, unit: per_year, year: 1951, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
