# Vietnam as of 2000: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Vietnam
role: spoke
posture: {value: hedge, year: 2000, source: [vietnam-white-paper-2019, thompson-dreyer], provenance: estimated,
          note: "Border on land settled in 1999, in the gulf in 2000; trade agreement with the US signed in July 2000; Clinton visits in November."}
treaty: {value: none, year: 2000, source: [vietnam-white-paper-2019], provenance: published, note: "Three noes: no alliance, no bases, no siding, in the white paper of 1998."}
parameters:
  # Size and growth
  gdp: {value: 31.2, low: 31, high: 40, unit: billion_usd, year: 2000, source: [world-bank-wdi], provenance: published,
        note: "Rounded from the published series."}
  gdp_ppp: {value: 331, low: 281, high: 391, unit: billion_intl_usd, year: 2000, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1456 of 2024, dollars of 2021, taken back by real growth since, a factor of 4.4 (rounded)."}
  growth_per_worker: {value: 4.1, low: 2.3, high: 5.4, unit: percent_per_year, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 6% a year; less 1.92 for people of working age. What came later is not used."}
  working_age_change: {value: 33, low: 30, high: 36, unit: percent_change, year: "2000-2015", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 23.2, low: 22.4, high: 24, unit: years, year: 2000, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.5, low: 1.8, high: 5, unit: percent_of_gdp, year: 2000, source: [cow-nmc], provenance: estimated,
                   note: "Spending of 2.30 billion (Correlates of War) over GDP gives 7.4%."}
  exports_gdp: {value: 33, low: 28.7, high: 37.3, unit: percent_of_gdp, year: 2000, source: [cow-trade, oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 10.6, low: 8.1, high: 12.2, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                            note: "As the exporter reported it, rounded; not re-checked against the database.",
                            alternatives: [{value: 8.1, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                            choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  export_share_hub: {value: 5.1, low: 4.1, high: 6.1, unit: percent, year: 2000, source: [imf-dots], provenance: estimated,
                     note: "As the exporter reported it, rounded; not re-checked against the database.",
                     alternatives: [{value: 5.9, year: 2000, source: [cow-trade], note: "from the importer's books where they are larger"}],
                     choice: "A share of the exporter's own reports is what today's seeds use; goods through Hong Kong and freight swell the other."}
  hub_tariff: {value: 35, low: 18, high: 60, unit: tariff_percent, year: 2000, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.6% of all imports and 4.7% of dutiable ones; the country's by the mix of its goods, judged. Rates of the Smoot-Hawley column until the trade agreement takes effect in December 2001."}
  # Presence and threats
  hub_troops: {value: 0.016, low: 0.0136, high: 0.0192, unit: thousand_persons, year: 2000, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.48, low: 0.36, high: 0.6, unit: share, year: 2000, provenance: estimated,
            note: "Paracels and Spratlys unsettled, land border agreed."}
  other_threat: {value: 0.15, low: 0.075, high: 0.24, unit: ratio, year: 2000, provenance: estimated,
                 note: "None but unrest at home."}
  # Belief, promise, opinion
  hub_trust: {value: 0.2, low: 0.03, high: 0.37, unit: probability, year: 2000, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.02, low: 0.008, high: 0.032, unit: share, year: 2000, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.151, low: 0.101, high: 0.201, unit: share, year: 2000, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 55, low: 38, high: 72, unit: percent, year: 2000, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.7, low: 0.54, high: 0.86, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.45, low: 0.3, high: 0.6, unit: share, year: 2000, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0, low: -0.25, high: 0.25, unit: signed_share, year: 2000, provenance: estimated,
                           note: "Le Kha Phieu, party man, close to Beijing."}
  government_spread: {value: 0.15, low: 0.08, high: 0.24, unit: share, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.15, low: 0.083, high: 0.24, unit: per_year, year: 2000, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.03, low: 0, high: 0.13, unit: share, year: 2000, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.15, low: 0.07, high: 0.33, unit: share, year: 2000, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2000, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.8, unit: per_year, year: 2000, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
