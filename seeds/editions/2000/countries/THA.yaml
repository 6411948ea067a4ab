# Thailand as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Thailand
role: spoke
posture: {value: ally, year: 2000, source: [us-treaties-in-force], provenance: estimated,
          note: "Ally with yearly Cobra Gold exercises; few US troops; also China's oldest friend in the region."}
treaty: {value: in_force, year: 1954, source: [us-treaties-in-force], provenance: published, note: "Southeast Asia Collective Defense Treaty and the communique of 1962."}
parameters:
  # Size and growth
  gdp: {value: 126, low: 120, high: 132, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 126.4, a gap of 0.3%."}
  gdp_ppp: {value: 761, low: 647, high: 898, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1558 of 2024, dollars of 2021, taken back by real growth since, a factor of 2.05 (rounded)."}
  growth_per_worker: {value: 4.2, low: 2.4, high: 5.5, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 5% a year; less 0.76 for people of working age. What came later is not used."}
  working_age_change: {value: 12, low: 9, high: 15, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 29.4, low: 28.6, high: 30.2, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.49, low: 1.34, high: 1.67, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 42, low: 36.5, high: 47.5, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 69 billion (Correlates of War) over GDP give 54.7%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 4.1, low: 3.1, high: 11.6, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 11.6, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 21.3, low: 18.1, high: 24.9, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 24.9, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 2.7, low: 1.4, high: 4.6, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.526, low: 0.447, high: 0.631, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.02, low: 0, high: 0.14, unit: share, year: 2000, provenance: estimated,
            note: "None."}
  other_threat: {value: 0.45, low: 0.23, high: 0.72, unit: ratio, year: 2000, provenance: estimated,
                 note: "Burma's border: fighting in 2000-2001."}
  # Belief, promise, opinion
  hub_trust: {value: 0.45, low: 0.28, high: 0.62, unit: probability, year: 2000, provenance: estimated,
              note: "The US gave no loan in 1997, Beijing and Tokyo did."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.507, low: 0.457, high: 0.557, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 20, low: 3, high: 37, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.45, low: 0.29, high: 0.61, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.1, low: 0, high: 0.25, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Chuan Leekpai, a friend of the US."}
  government_spread: {value: 0.35, low: 0.18, high: 0.56, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.5, low: 0.28, high: 0.8, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.03, low: 0, high: 0.13, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.4, low: 0.12, high: 1.2, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
