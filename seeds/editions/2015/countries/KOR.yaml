# South Korea as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: South Korea
role: spoke
posture: {value: ally, year: 2015, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally; also in China's investment bank and trade agreement, and its president at the parade in Beijing in September 2015."}
treaty: {value: in_force, year: 1953, source: [us-treaties-in-force], provenance: published, note: "Mutual Defense Treaty of 1953."}
parameters:
  # Size and growth
  gdp: {value: 1500, low: 1460, high: 1545, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Two base years: 1466 on the old, 1539 on the new. Checked against military spending over its share of GDP (SIPRI): 1539, a gap of 2.6%."}
  gdp_ppp: {value: 2150, low: 1830, high: 2540, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 2607 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.21 (rounded)."}
  growth_per_worker: {value: 4, low: 2.2, high: 5.3, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3.4% a year; plus 0.63, for people of working age grow fewer. What came later is not used."}
  working_age_change: {value: -9, low: -12, high: -6, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 40.3, low: 39.5, high: 41.1, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 2.38, low: 2.14, high: 2.67, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 29.5, low: 25.7, high: 33.3, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 26, low: 25, high: 29.9, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 13.3, low: 12.3, high: 15.3, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 1, low: 0.5, high: 1.7, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 29.184, low: 24.8, high: 35, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.06, low: 0, high: 0.18, unit: share, year: 2015, provenance: estimated,
            note: "A rock in the Yellow Sea, an air zone in 2013."}
  other_threat: {value: 1.2, low: 0.6, high: 1.9, unit: ratio, year: 2015, provenance: estimated,
                 note: "North Korea: tests of 2013, mines and shells in August 2015."}
  # Belief, promise, opinion
  hub_trust: {value: 0.64, low: 0.47, high: 0.81, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.05, low: 0.02, high: 0.08, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.714, low: 0.664, high: 0.764, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 37, low: 20, high: 54, unit: percent, year: 2015, source: [pew-2015], provenance: published,
                            note: "Pew, spring 2015."}
  # Politics and law at home
  nonalignment: {value: 0.12, low: 0, high: 0.28, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.15, low: 0, high: 0.3, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.15, low: -0.4, high: 0.1, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Park Geun-hye in her honeymoon with Beijing."}
  government_spread: {value: 0.5, low: 0.26, high: 0.8, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.2, low: 0.11, high: 0.32, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.68, low: 0.58, high: 0.78, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.6, low: 0.52, high: 0.78, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.28, high: 1.8, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
