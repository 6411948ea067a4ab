# Australia as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Australia
role: spoke
posture: {value: ally, year: 2015, source: [us-treaties-in-force], provenance: estimated,
          note: "ANZUS ally; marines rotate through Darwin since 2012; also joins China's investment bank in 2015."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "ANZUS."}
parameters:
  # Size and growth
  gdp: {value: 1290, low: 1231, high: 1352, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 1232, a gap of 4.5%."}
  gdp_ppp: {value: 1340, low: 1140, high: 1580, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1635 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.22 (rounded)."}
  growth_per_worker: {value: 1.7, low: -0.1, high: 3, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 2.8% a year; less 1.11 for people of working age. What came later is not used."}
  working_age_change: {value: 18, low: 15, high: 21, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 36.6, low: 35.8, high: 37.4, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.95, low: 1.75, high: 2.18, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 17.4, low: 15.1, high: 19.7, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 32.2, low: 31.2, high: 37, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 5.4, low: 4.4, high: 6.4, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 0.3, low: 0.15, high: 0.51, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 1.244, low: 1.06, high: 1.49, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel."}
  dispute: {value: 0.02, low: 0, high: 0.14, unit: share, year: 2015, provenance: estimated,
            note: "No quarrel of its own."}
  other_threat: {value: 0.1, low: 0.05, high: 0.16, unit: ratio, year: 2015, provenance: estimated,
                 note: "Terror and weak states around."}
  # Belief, promise, opinion
  hub_trust: {value: 0.74, low: 0.57, high: 0.91, unit: probability, year: 2015, source: [lowy-2015], provenance: estimated,
              note: "Lowy's poll: about four in five trusted the US to act responsibly."}
  guarantee: {value: 0.1, low: 0.04, high: 0.16, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.872, low: 0.822, high: 0.922, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 33, low: 16, high: 50, unit: percent, year: 2015, source: [pew-2015], provenance: published,
                            note: "Pew, spring 2015."}
  # Politics and law at home
  nonalignment: {value: 0.04, low: 0, high: 0.2, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.03, low: 0, high: 0.18, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.3, low: 0.05, high: 0.55, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Abbott, warm to Tokyo and Washington; Turnbull from September."}
  government_spread: {value: 0.22, low: 0.11, high: 0.36, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.4, low: 0.22, high: 0.64, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.22, low: 0.12, high: 0.32, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.2, low: 0.12, high: 0.38, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.3, low: 0.56, high: 3, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
