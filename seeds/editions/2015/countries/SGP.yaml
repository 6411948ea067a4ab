# Singapore as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Singapore
role: spoke
posture: {value: network, year: 2015, source: [us-state-security, fpda-1971], provenance: estimated,
          note: "US littoral ships and patrol aircraft rotate; an enhanced agreement of December 2015; no treaty."}
treaty: {value: none, year: 2015, source: [us-treaties-in-force], provenance: published, note: "Agreement of 2005 and 2015, no duty."}
parameters:
  # Size and growth
  gdp: {value: 308, low: 293, high: 323, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 308, a gap of 0.0%."}
  gdp_ppp: {value: 616, low: 524, high: 727, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 800.3 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.3 (rounded)."}
  growth_per_worker: {value: 2.9, low: 1.1, high: 4.2, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3% a year; less 0.07 for people of working age. What came later is not used."}
  working_age_change: {value: 1, low: -2, high: 4, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 33.3, low: 32.5, high: 34.1, unit: years, year: 2015, source: [un-wpp-2024], provenance: published,
               note: "The UN's estimate for the whole population, read in Gapminder's copy of the table."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.05, low: 2.75, high: 3.42, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 58, low: 45, high: 73, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 13.7, low: 12.7, high: 15.8, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 6.9, low: 5.9, high: 7.9, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 0.1, low: 0.05, high: 0.17, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.254, low: 0.216, high: 0.305, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.01, low: 0, high: 0.13, unit: share, year: 2015, provenance: estimated,
            note: "No quarrel."}
  other_threat: {value: 0.28, low: 0.14, high: 0.45, unit: ratio, year: 2015, provenance: estimated,
                 note: "Neighbours; terror."}
  # Belief, promise, opinion
  hub_trust: {value: 0.55, low: 0.38, high: 0.72, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.2, low: 0.08, high: 0.32, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.415, low: 0.365, high: 0.465, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 30, low: 13, high: 47, unit: percent, year: 2015, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.4, low: 0.24, high: 0.56, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.08, low: 0, high: 0.23, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Lee Hsien Loong, even-handed."}
  government_spread: {value: 0.1, low: 0.04, high: 0.18, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.07, low: 0.039, high: 0.11, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.05, low: 0, high: 0.15, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 2, low: 0.8, high: 4.8, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
