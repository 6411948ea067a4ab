# Indonesia as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Indonesia
role: spoke
posture: {value: hedge, year: 2015, source: [asean-secretariat], provenance: estimated,
          note: "Free and active by doctrine; Jokowi wants Chinese rails and a global maritime axis."}
treaty: {value: none, year: 2015, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 861, low: 818, high: 904, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 861.1, a gap of 0.0%."}
  gdp_ppp: {value: 2850, low: 2420, high: 3360, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 4102 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.44 (rounded)."}
  growth_per_worker: {value: 4.6, low: 2.8, high: 5.9, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5.5% a year; less 0.88 for people of working age. What came later is not used."}
  working_age_change: {value: 14, low: 11, high: 17, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 27.7, low: 26.9, high: 28.5, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 0.88, low: 0.79, high: 0.99, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 18.3, low: 15.9, high: 20.7, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 10, low: 9, high: 11.5, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 10.8, low: 9.8, high: 12.4, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 5.2, low: 2.6, high: 8.8, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.026, low: 0.0221, high: 0.0312, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.12, low: 0, high: 0.24, unit: share, year: 2015, provenance: estimated,
            note: "China's line at Natuna, its coast guard among Indonesian fishery patrols since 2010."}
  other_threat: {value: 0.06, low: 0.03, high: 0.096, unit: ratio, year: 2015, provenance: estimated,
                 note: "None outside."}
  # Belief, promise, opinion
  hub_trust: {value: 0.38, low: 0.21, high: 0.55, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.03, low: 0.012, high: 0.048, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.654, low: 0.604, high: 0.704, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 22, low: 5, high: 39, unit: percent, year: 2015, source: [pew-2015], provenance: published,
                            note: "Pew, spring 2015."}
  # Politics and law at home
  nonalignment: {value: 0.88, low: 0.72, high: 1, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.3, low: 0.15, high: 0.45, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0, low: -0.25, high: 0.25, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Jokowi, of business with both."}
  government_spread: {value: 0.25, low: 0.13, high: 0.41, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.12, low: 0.066, high: 0.19, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.07, low: 0, high: 0.17, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.15, low: 0.07, high: 0.33, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.35, low: 0.12, high: 0.96, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
