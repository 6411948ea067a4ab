# India as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: India
role: spoke
posture: {value: network, year: 2015, source: [us-state-security], provenance: estimated,
          note: "As the record in history/ codes it, which is doubtful until 2015. Joint vision with the US in January and a defence framework in June 2015; the logistics agreement and the Quad are still ahead, arms mostly Russian."}
treaty: {value: none, year: 2015, source: [us-treaties-in-force], provenance: published, note: "None with the US."}
parameters:
  # Size and growth
  gdp: {value: 2104, low: 2000, high: 2210, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 2088, a gap of 0.8%."}
  gdp_ppp: {value: 8790, low: 7470, high: 10400, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 14244 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.62 (rounded)."}
  growth_per_worker: {value: 6.3, low: 4.5, high: 7.6, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 7.5% a year; less 1.22 for people of working age. What came later is not used."}
  working_age_change: {value: 20, low: 17, high: 23, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 25.7, low: 24.9, high: 26.5, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.46, low: 2.21, high: 2.76, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 16, low: 13.9, high: 18.1, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 3.6, low: 2.6, high: 4.6, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 15.2, low: 14.2, high: 17.5, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 2.5, low: 1.2, high: 4.2, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.037, low: 0.0314, high: 0.0444, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.48, low: 0.36, high: 0.6, unit: share, year: 2015, provenance: estimated,
            note: "Border stand-offs at Depsang in 2013 and Chumar in 2014."}
  other_threat: {value: 0.7, low: 0.35, high: 1.1, unit: ratio, year: 2015, provenance: estimated,
                 note: "Pakistan."}
  # Belief, promise, opinion
  hub_trust: {value: 0.42, low: 0.25, high: 0.59, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.546, low: 0.496, high: 0.596, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 32, low: 15, high: 49, unit: percent, year: 2015, source: [pew-2015], provenance: published,
                            note: "Pew, spring 2015."}
  # Politics and law at home
  nonalignment: {value: 0.78, low: 0.62, high: 0.94, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.15, low: 0, high: 0.3, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Modi, elected in 2014, nearer to Washington and Tokyo."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.12, low: 0.066, high: 0.19, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 1, low: 0.9, high: 1, unit: share, year: 2015, provenance: estimated,
                    note: "Tests of 1974 and 1998."}
  nuclear_support: {value: 0.8, low: 0.72, high: 0.98, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 1, low: 1, high: 1, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "Tests of May 1998."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.6, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
