# Taiwan as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Taiwan
role: spoke
posture: {value: network, year: 2015, source: [taiwan-relations-act], provenance: estimated,
          note: "No treaty; arms of the US; under Ma also the nearest to Beijing that it has been."}
treaty: {value: none, year: 1980, source: [taiwan-relations-act], provenance: published, note: "The treaty of 1954 lapsed at the start of 1980."}
parameters:
  # Size and growth
  gdp: {value: 534, low: 507, high: 561, unit: billion_usd, year: 2015, source: [dgbas, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 525.4, a gap of 1.6%."}
  gdp_ppp: {value: 1340, low: 1140, high: 1580, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1743 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.3 (rounded)."}
  growth_per_worker: {value: 4.4, low: 2.6, high: 5.7, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3.5% a year; plus 0.89, for people of working age grow fewer. What came later is not used."}
  working_age_change: {value: -12.5, low: -15.5, high: -9.5, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 39.6, low: 38.8, high: 40.4, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.87, low: 1.68, high: 2.09, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 37, low: 32.2, high: 41.8, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 25.7, low: 20, high: 30, unit: percent, year: 2015, source: [taiwan-customs], provenance: estimated,
                            note: "Mainland 25.7%; Hong Kong, another 13, goes mostly on to it."}
  export_share_hub: {value: 12.1, low: 10.3, high: 13.9, unit: percent, year: 2015, source: [taiwan-customs], provenance: estimated,
                     note: "Taiwan's customs; the Fund does not count it. Rounded, not re-checked."}
  hub_tariff: {value: 1.6, low: 0.8, high: 2.7, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.015, low: 0.0127, high: 0.018, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 1, low: 0.9, high: 1, unit: share, year: 2015, provenance: estimated,
            note: "Existence at stake; Ma meets Xi in November 2015."}
  other_threat: {value: 0.02, low: 0.01, high: 0.032, unit: ratio, year: 2015, provenance: estimated,
                 note: "Judged: threats of others as a ratio to China's."}
  # Belief, promise, opinion
  hub_trust: {value: 0.45, low: 0.28, high: 0.62, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.4, low: 0.16, high: 0.64, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.804, low: 0.754, high: 0.854, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 55, low: 38, high: 72, unit: percent, year: 2015, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.05, low: 0, high: 0.21, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.2, low: 0.05, high: 0.35, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.35, low: -0.6, high: -0.1, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Ma Ying-jeou's last year, after the sunflower protests."}
  government_spread: {value: 0.55, low: 0.29, high: 0.89, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.13, low: 0.072, high: 0.21, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.35, low: 0.25, high: 0.45, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.25, low: 0.17, high: 0.43, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.7, low: 0.24, high: 1.8, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
