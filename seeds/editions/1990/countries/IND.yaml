# India as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: India
role: spoke
posture: {value: hedge, year: 1990, source: [atop], provenance: estimated,
          note: "Non-aligned, bound to Moscow by the treaty of 1971 and by arms; thaw with Beijing since Rajiv Gandhi's visit of 1988."}
treaty: {value: none, year: 1990, source: [atop], provenance: published, note: "None with the US; that of 1971 with the Soviet Union is not counted here."}
parameters:
  # Size and growth
  gdp: {value: 321, low: 305, high: 337, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 334.9, a gap of 4.3%."}
  gdp_ppp: {value: 1790, low: 1520, high: 2110, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 14244 of 2024, dollars of 2021, taken back by real growth since, a factor of 7.94 (rounded)."}
  growth_per_worker: {value: 3.2, low: 1.4, high: 4.5, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5.5% a year; less 2.27 for people of working age. What came later is not used."}
  working_age_change: {value: 40, low: 37, high: 43, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 20.2, low: 19.4, high: 21, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 3.15, low: 2.83, high: 3.53, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 6.5, low: 5.66, high: 7.34, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 17.8 billion (Correlates of War) over GDP give 5.5%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 0.2, low: 0, high: 1.2, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database."}
  export_share_hub: {value: 15.1, low: 12.8, high: 19.2, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 19.2, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 5.5, low: 2.8, high: 9.3, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.043, low: 0.0365, high: 0.0516, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.45, low: 0.33, high: 0.57, unit: share, year: 1990, provenance: estimated,
            note: "War of 1962 unsettled, the stand-off at Sumdorong Chu of 1986-87, talks since 1988."}
  other_threat: {value: 1.3, low: 0.65, high: 2.1, unit: ratio, year: 1990, provenance: estimated,
                 note: "Pakistan: Kashmir in revolt from 1989 and a crisis in spring 1990."}
  # Belief, promise, opinion
  hub_trust: {value: 0.22, low: 0.05, high: 0.39, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.02, low: 0.008, high: 0.032, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.693, low: 0.643, high: 0.743, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 58, low: 41, high: 75, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.85, low: 0.69, high: 1, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.25, low: 0.1, high: 0.4, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0, low: -0.25, high: 0.25, unit: signed_share, year: 1990, provenance: estimated,
                           note: "V. P. Singh's weak coalition, between Moscow and a first look westward."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.5, low: 0.28, high: 0.8, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.9, low: 0.8, high: 1, unit: share, year: 1990, provenance: estimated,
                    note: "Reprocessing, heavy water reactors, a test in 1974."}
  nuclear_support: {value: 0.6, low: 0.52, high: 0.78, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "Tested in 1974 and able to build weapons; none declared: not counted as armed."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.6, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
