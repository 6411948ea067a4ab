# Myanmar as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Myanmar
role: spoke
posture: {value: hedge, year: 2015, source: [asean-secretariat], provenance: estimated,
          note: "Thein Sein opened to the West in 2011-12 and stopped a Chinese dam; sanctions eased; elections in November 2015."}
treaty: {value: none, year: 2015, source: [us-treaties-in-force], provenance: published, note: "Never signed a defence treaty with the US."}
parameters:
  # Size and growth
  gdp: {value: 59.7, low: 56.7, high: 62.7, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 59.34, a gap of 0.6%."}
  gdp_ppp: {value: 248, low: 211, high: 293, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 287.6 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.16 (rounded)."}
  growth_per_worker: {value: 6.7, low: 4.9, high: 8, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 7.5% a year; less 0.76 for people of working age. What came later is not used."}
  working_age_change: {value: 12, low: 9, high: 15, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 27.1, low: 26.3, high: 27.9, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 4.3, low: 3.87, high: 4.82, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 17, low: 14.8, high: 19.2, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 37.5, low: 31.9, high: 43.1, unit: percent, year: 2015, source: [imf-dots], provenance: estimated,
                            note: "As Burma's customs had it, rounded; the importer's books say far more."}
  export_share_hub: {value: 0.6, low: 0, high: 1.6, unit: percent, year: 2015, source: [imf-dots], provenance: estimated,
                     note: "As Burma's customs had it, rounded."}
  hub_tariff: {value: 8, low: 4, high: 14, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.013, low: 0.011, high: 0.0156, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.06, low: 0, high: 0.18, unit: share, year: 2015, provenance: estimated,
            note: "War with Kokang rebels spilled over the border in 2015."}
  other_threat: {value: 0.25, low: 0.12, high: 0.4, unit: ratio, year: 2015, provenance: estimated,
                 note: "Rebels at home."}
  # Belief, promise, opinion
  hub_trust: {value: 0.28, low: 0.11, high: 0.45, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.02, low: 0.008, high: 0.032, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.366, low: 0.316, high: 0.416, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 50, low: 33, high: 67, unit: percent, year: 2015, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.75, low: 0.59, high: 0.91, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.35, low: 0.2, high: 0.5, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.15, low: -0.1, high: 0.4, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Reformers in uniform."}
  government_spread: {value: 0.35, low: 0.16, high: 0.6, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.12, low: 0.04, high: 0.3, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.8, low: 0.24, high: 2.4, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
