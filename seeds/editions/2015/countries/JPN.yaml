# Japan as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Japan
role: spoke
posture: {value: ally, year: 2015, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally with new guidelines of April 2015 and a law of September 2015 on collective self-defence."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Security treaty of 1951, replaced in 1960; said in 2014 to cover the Senkaku."}
parameters:
  # Size and growth
  gdp: {value: 4445, low: 4220, high: 4670, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 4446, a gap of 0.0%."}
  gdp_ppp: {value: 5550, low: 4720, high: 6550, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 5715 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.03 (rounded)."}
  growth_per_worker: {value: 1.5, low: -0.3, high: 2.8, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 0.7% a year; plus 0.77, for people of working age grow fewer. What came later is not used."}
  working_age_change: {value: -11, low: -14, high: -8, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 46, low: 45.2, high: 46.8, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 0.95, low: 0.85, high: 1.06, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 15.3, low: 13.3, high: 17.3, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 17.5, low: 16.5, high: 20.1, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 20.2, low: 19.2, high: 23.2, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 1.7, low: 0.85, high: 2.9, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 50, low: 47, high: 57, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: estimated,
               note: "Between the counts of 2014 and 2016, 54.1 and 47.7 thousand. The source's 71.7 is the highest quarter of 2015 and an outlier."}
  dispute: {value: 0.42, low: 0.3, high: 0.54, unit: share, year: 2015, provenance: estimated,
            note: "Senkaku bought in 2012, ships in their waters every month since, an air zone in 2013."}
  other_threat: {value: 0.4, low: 0.2, high: 0.64, unit: ratio, year: 2015, provenance: estimated,
                 note: "North Korea's tests, Russia in the north."}
  # Belief, promise, opinion
  hub_trust: {value: 0.58, low: 0.41, high: 0.75, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.05, low: 0.02, high: 0.08, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.825, low: 0.775, high: 0.875, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 89, low: 72, high: 100, unit: percent, year: 2015, source: [pew-2015], provenance: published,
                            note: "Pew, spring 2015."}
  # Politics and law at home
  nonalignment: {value: 0.05, low: 0, high: 0.21, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.85, low: 0.7, high: 1, unit: share, year: 2015, provenance: estimated,
                 note: "Article 9; the law on collective self-defence passed in September 2015."}
  government_orientation: {value: 0.4, low: 0.15, high: 0.65, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Abe."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.45, low: 0.25, high: 0.72, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.85, low: 0.75, high: 0.95, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1, low: 0.4, high: 2.4, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
