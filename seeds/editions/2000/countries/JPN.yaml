# Japan as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Japan
role: spoke
posture: {value: ally, year: 2000, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally, under new guidelines of 1997 for trouble in areas around Japan."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Security treaty of 1951, replaced in 1960."}
parameters:
  # Size and growth
  gdp: {value: 4968, low: 4720, high: 5220, unit: billion_usd, year: 2000, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 4968, a gap of 0.0%."}
  gdp_ppp: {value: 4950, low: 4210, high: 5840, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 5715 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.15 (rounded)."}
  growth_per_worker: {value: 2.6, low: 0.8, high: 3.9, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 1.8% a year; plus 0.77, for people of working age grow fewer. What came later is not used."}
  working_age_change: {value: -11, low: -14, high: -8, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 40.7, low: 39.9, high: 41.5, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 0.92, low: 0.83, high: 1.03, unit: percent_of_gdp, year: 2000, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 9.8, low: 8.53, high: 11.1, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Goods exports of 478 billion (Correlates of War) over GDP give 9.6%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 6.3, low: 5.3, high: 14.1, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 14.1, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 29.7, low: 25.2, high: 34.2, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 31.3, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 1.9, low: 0.95, high: 3.2, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 40.159, low: 34.1, high: 48.2, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.25, low: 0.13, high: 0.37, unit: share, year: 2000, provenance: estimated,
            note: "Senkaku quarrel of 1996; research ships in 1999-2000."}
  other_threat: {value: 0.8, low: 0.4, high: 1.3, unit: ratio, year: 2000, provenance: estimated,
                 note: "North Korea's missile over Japan in August 1998; Russia faded."}
  # Belief, promise, opinion
  hub_trust: {value: 0.58, low: 0.41, high: 0.75, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.05, low: 0.02, high: 0.08, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.845, low: 0.795, high: 0.895, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 47.2, low: 30.2, high: 64.2, unit: percent, year: 2000, source: [cabinet-office-japan], provenance: published,
                            note: "Share that felt no closeness to China in the government's poll of October 2000."}
  # Politics and law at home
  nonalignment: {value: 0.06, low: 0, high: 0.22, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.9, low: 0.75, high: 1, unit: share, year: 2000, provenance: estimated,
                 note: "Article 9; rear support in areas around Japan allowed since 1999."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Obuchi, then Mori; the party of the alliance."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.5, low: 0.28, high: 0.8, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.8, low: 0.7, high: 0.9, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1, low: 0.4, high: 2.4, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
