# Japan as of 1970: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Japan
role: spoke
posture: {value: ally, year: 1970, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally; the treaty renews itself in June 1970 amid protest; Okinawa to be handed back in 1972."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Security treaty of 1951, replaced in 1960."}
parameters:
  # Size and growth
  gdp: {value: 209, low: 192, high: 226, unit: billion_usd, year: 1970, source: [world-bank-wdi, sipri-milex], provenance: estimated,
        note: "Checked against military spending over its share of GDP (SIPRI): 203.8, a gap of 2.5%."}
  gdp_ppp: {value: 1930, low: 1510, high: 2350, unit: billion_intl_usd, year: 1970, source: [maddison-2023, cow-nmc], provenance: estimated,
            note: "About 15500 dollars of 2011 a head, times 103 million people, times 1.206 for prices of 2021; heads rounded, not re-checked."}
  growth_per_worker: {value: 8.6, low: 6.1, high: 10.6, unit: percent_per_year, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 9.5% a year; less 0.94 for people of working age. What came later is not used."}
  working_age_change: {value: 15, low: 11, high: 19, unit: percent_change, year: "1970-1985", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 28.5, low: 27.7, high: 29.3, unit: years, year: 1970, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 0.77, low: 0.69, high: 0.86, unit: percent_of_gdp, year: 1970, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 9.3, low: 7.44, high: 11.2, unit: percent_of_gdp, year: 1970, source: [cow-trade], provenance: estimated,
                note: "Goods exports of 19 billion (Correlates of War) over GDP give 9.1%; services added, re-exports and imported inputs taken out by judgement."}
  export_share_challenger: {value: 3, low: 2, high: 4, unit: percent, year: 1970, provenance: estimated,
                            note: "Memorandum trade; the exporter's and the importer's books agree."}
  export_share_hub: {value: 31.1, low: 26.4, high: 35.8, unit: percent, year: 1970, provenance: estimated,
                     note: "Judged; no report."}
  hub_tariff: {value: 8.5, low: 4.2, high: 14, unit: tariff_percent, year: 1970, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 6.5% of all imports and 10% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 82.264, low: 69.9, high: 98.7, unit: thousand_persons, year: 1970, source: [dmdc-troops], provenance: published,
               note: "With Okinawa."}
  dispute: {value: 0.15, low: 0.03, high: 0.27, unit: share, year: 1970, provenance: estimated,
            note: "No relations until 1972; Beijing lays claim to the Senkaku at the end of 1970."}
  other_threat: {value: 1, low: 0.5, high: 1.6, unit: ratio, year: 1970, provenance: estimated,
                 note: "The Soviet Union."}
  # Belief, promise, opinion
  hub_trust: {value: 0.56, low: 0.39, high: 0.73, unit: probability, year: 1970, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.05, low: 0.02, high: 0.08, unit: share, year: 1970, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.838, low: 0.788, high: 0.888, unit: share, year: 1970, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 50, low: 33, high: 67, unit: percent, year: 1970, provenance: estimated,
                            note: "Judged: trade and guilt against the cultural revolution."}
  # Politics and law at home
  nonalignment: {value: 0.15, low: 0, high: 0.31, unit: share, year: 1970, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.98, low: 0.83, high: 1, unit: share, year: 1970, provenance: estimated,
                 note: "Article 9, read to bar any duty abroad."}
  government_orientation: {value: 0.4, low: 0.15, high: 0.65, unit: signed_share, year: 1970, provenance: estimated,
                           note: "Sato, who names Taiwan and Korea as Japan's concern in 1969."}
  government_spread: {value: 0.2, low: 0.1, high: 0.32, unit: share, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.25, low: 0.14, high: 0.4, unit: per_year, year: 1970, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.5, low: 0.4, high: 0.6, unit: share, year: 1970, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.07, low: 0, high: 0.25, unit: share, year: 1970, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 1970, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1, low: 0.4, high: 2.4, unit: per_year, year: 1970, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
