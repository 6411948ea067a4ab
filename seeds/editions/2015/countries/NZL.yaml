# New Zealand as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: New Zealand
role: spoke
posture: {value: network, year: 2015, source: [us-treaties-in-force, nz-nuclear-free-1987], provenance: estimated,
          note: "Wellington and Washington declarations of 2010 and 2012 restored defence work without the treaty."}
treaty: {value: suspended, year: 1986, source: [us-treaties-in-force], provenance: published, note: "The US suspended its duty in August 1986."}
parameters:
  # Size and growth
  gdp: {value: 178, low: 169, high: 187, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 175.6, a gap of 1.3%."}
  gdp_ppp: {value: 204, low: 173, high: 241, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 257.1 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.26 (rounded)."}
  growth_per_worker: {value: 1.5, low: -0.3, high: 2.8, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 2.5% a year; less 0.99 for people of working age. What came later is not used."}
  working_age_change: {value: 16, low: 13, high: 19, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 36.8, low: 36, high: 37.6, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 0.99, low: 0.89, high: 1.11, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 23, low: 20, high: 26, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 17.5, low: 14.9, high: 20.1, unit: percent, year: 2015, source: [imf-dots], provenance: estimated,
                            note: "As New Zealand's customs had it, rounded; not re-checked."}
  export_share_hub: {value: 11.8, low: 10, high: 13.6, unit: percent, year: 2015, source: [imf-dots], provenance: estimated,
                     note: "As New Zealand's customs had it, rounded; not re-checked."}
  hub_tariff: {value: 1.6, low: 0.8, high: 2.7, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.013, low: 0.011, high: 0.0156, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.01, low: 0, high: 0.13, unit: share, year: 2015, provenance: estimated,
            note: "No quarrel."}
  other_threat: {value: 0.06, low: 0.03, high: 0.096, unit: ratio, year: 2015, provenance: estimated,
                 note: "None near."}
  # Belief, promise, opinion
  hub_trust: {value: 0.58, low: 0.41, high: 0.75, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.28, low: 0.11, high: 0.45, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.887, low: 0.837, high: 0.937, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 35, low: 18, high: 52, unit: percent, year: 2015, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.3, low: 0.14, high: 0.46, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.15, low: 0, high: 0.3, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Key, trade with China, troops to Iraq."}
  government_spread: {value: 0.28, low: 0.14, high: 0.46, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.15, low: 0.083, high: 0.24, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.05, low: 0, high: 0.23, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.1, low: 0.4, high: 2.4, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
