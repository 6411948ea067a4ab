# Singapore as of 1990: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Singapore
role: spoke
posture: {value: network, year: 1990, source: [us-state-security, fpda-1971], provenance: estimated,
          note: "No treaty, but a memorandum of November 1990 gives the US use of air and naval bases."}
treaty: {value: none, year: 1990, source: [us-treaties-in-force], provenance: published, note: "Memorandum of understanding, no duty."}
parameters:
  # Size and growth
  gdp: {value: 36.1, low: 34.3, high: 38.9, unit: billion_usd, year: 1990, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 38.9, a gap of 7.8%."}
  gdp_ppp: {value: 144, low: 122, high: 170, unit: billion_intl_usd, year: 1990, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 800.3 of 2024, dollars of 2021, taken back by real growth since, a factor of 5.56 (rounded)."}
  growth_per_worker: {value: 3.6, low: 1.8, high: 4.9, unit: percent_per_year, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 6% a year; less 2.41 for people of working age. What came later is not used."}
  working_age_change: {value: 43, low: 40, high: 46, unit: percent_change, year: "1990-2005", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 28.7, low: 27.9, high: 29.5, unit: years, year: 1990, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 4.63, low: 4.17, high: 5.19, unit: percent_of_gdp, year: 1990, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 60, low: 45, high: 80, unit: percent_of_gdp, year: 1990, source: [cow-trade, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 52.8 billion (Correlates of War) over GDP give 146.2%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 1.5, low: 0.5, high: 2.5, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database."}
  export_share_hub: {value: 21.3, low: 18.1, high: 24.5, unit: percent, year: 1990, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 19.1, year: 1990, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 2.5, low: 1.2, high: 4.2, unit: tariff_percent, year: 1990, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 3.3% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.05, low: 0.0425, high: 0.06, unit: thousand_persons, year: 1990, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.02, low: 0, high: 0.14, unit: share, year: 1990, provenance: estimated,
            note: "No quarrel; relations with Beijing opened in October 1990, last in the region."}
  other_threat: {value: 0.9, low: 0.45, high: 1.4, unit: ratio, year: 1990, provenance: estimated,
                 note: "Malaysia and Indonesia around it."}
  # Belief, promise, opinion
  hub_trust: {value: 0.55, low: 0.38, high: 0.72, unit: probability, year: 1990, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.15, low: 0.06, high: 0.24, unit: share, year: 1990, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.365, low: 0.315, high: 0.415, unit: share, year: 1990, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 32, low: 15, high: 49, unit: percent, year: 1990, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.4, low: 0.24, high: 0.56, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.1, low: 0, high: 0.25, unit: share, year: 1990, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 1990, provenance: estimated,
                           note: "Lee Kuan Yew hands over in November 1990, sure that the US must stay."}
  government_spread: {value: 0.1, low: 0.04, high: 0.18, unit: share, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.08, low: 0.044, high: 0.13, unit: per_year, year: 1990, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.03, low: 0, high: 0.13, unit: share, year: 1990, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 1990, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1990, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 2, low: 0.8, high: 4.8, unit: per_year, year: 1990, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
