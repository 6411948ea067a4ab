# Singapore as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Singapore
role: spoke
posture: {value: network, year: 2000, source: [us-state-security, fpda-1971], provenance: estimated,
          note: "Built a pier for US carriers at Changi, ready in 2000-2001; a memorandum since 1990, no treaty."}
treaty: {value: none, year: 2000, source: [us-treaties-in-force], provenance: published, note: "Memoranda, no duty."}
parameters:
  # Size and growth
  gdp: {value: 96.1, low: 91.3, high: 101, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 96.07, a gap of 0.0%."}
  gdp_ppp: {value: 286, low: 243, high: 337, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 800.3 of 2024, dollars of 2021, taken back by real growth since, a factor of 2.79 (rounded)."}
  growth_per_worker: {value: 2.9, low: 1.1, high: 4.2, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5.5% a year; less 2.60 for people of working age. What came later is not used."}
  working_age_change: {value: 47, low: 44, high: 50, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 31.2, low: 30.4, high: 32, unit: years, year: 2000, source: [un-wpp-2024], provenance: published,
               note: "The UN's estimate for the whole population, read in Gapminder's copy of the table."}
  # Effort, trade and tariffs
  defence_effort: {value: 4.51, low: 4.06, high: 5.05, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 58, low: 45, high: 73, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 138 billion (Correlates of War) over GDP give 143.6%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 3.9, low: 2.9, high: 10.7, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 10.7, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 17.3, low: 14.2, high: 19.9, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 14.2, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 0.6, low: 0.3, high: 1, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.411, low: 0.349, high: 0.493, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.02, low: 0, high: 0.14, unit: share, year: 2000, provenance: estimated,
            note: "No quarrel."}
  other_threat: {value: 0.6, low: 0.3, high: 0.96, unit: ratio, year: 2000, provenance: estimated,
                 note: "Unsettled neighbours."}
  # Belief, promise, opinion
  hub_trust: {value: 0.58, low: 0.41, high: 0.75, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.2, low: 0.08, high: 0.32, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.381, low: 0.331, high: 0.431, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 25, low: 8, high: 42, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.4, low: 0.24, high: 0.56, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.08, low: 0, high: 0.23, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Goh Chok Tong: the US must stay, and China rise in peace."}
  government_spread: {value: 0.1, low: 0.04, high: 0.18, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.07, low: 0.039, high: 0.11, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.04, low: 0, high: 0.14, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 2, low: 0.8, high: 4.8, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
