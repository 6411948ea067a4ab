# Malaysia as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Malaysia
role: spoke
posture: {value: hedge, year: 2015, source: [fpda-1971], provenance: estimated,
          note: "Neutral by doctrine, in the Five Power arrangements; Najib takes Chinese money and flies with US navy."}
treaty: {value: none, year: 2015, source: [us-treaties-in-force], provenance: published, note: "None with the US."}
parameters:
  # Size and growth
  gdp: {value: 301, low: 286, high: 316, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 301.3, a gap of 0.1%."}
  gdp_ppp: {value: 866, low: 736, high: 1020, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1212 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.4 (rounded)."}
  growth_per_worker: {value: 3.6, low: 1.8, high: 4.9, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 1.44 for people of working age. What came later is not used."}
  working_age_change: {value: 24, low: 21, high: 27, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 27.6, low: 26.8, high: 28.4, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.5, low: 1.35, high: 1.68, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 42, low: 36.5, high: 47.5, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 13, low: 12, high: 14.9, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 9.4, low: 8.4, high: 10.8, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 0.9, low: 0.45, high: 1.5, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.021, low: 0.0179, high: 0.0252, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.2, low: 0.08, high: 0.32, unit: share, year: 2015, provenance: estimated,
            note: "Luconia Shoals, a coast-guard ship there since 2013."}
  other_threat: {value: 0.18, low: 0.09, high: 0.29, unit: ratio, year: 2015, provenance: estimated,
                 note: "Raiders in Sabah in 2013."}
  # Belief, promise, opinion
  hub_trust: {value: 0.4, low: 0.23, high: 0.57, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.04, low: 0.016, high: 0.064, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.329, low: 0.279, high: 0.379, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 17, low: 0, high: 34, unit: percent, year: 2015, source: [pew-2015], provenance: published,
                            note: "Pew, spring 2015."}
  # Politics and law at home
  nonalignment: {value: 0.7, low: 0.54, high: 0.86, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.12, low: 0, high: 0.27, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.2, low: -0.45, high: 0.05, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Najib, who turns to Beijing when the fund scandal breaks."}
  government_spread: {value: 0.25, low: 0.13, high: 0.41, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.1, low: 0.055, high: 0.16, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.04, low: 0, high: 0.14, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.5, low: 0.16, high: 1.4, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
