# Vietnam as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Vietnam
role: spoke
posture: {value: hedge, year: 2015, source: [vietnam-white-paper-2019], provenance: estimated,
          note: "The oil rig of 2014 brought ships to blows; the party chief goes to Washington in July 2015; three noes stand."}
treaty: {value: none, year: 2015, source: [vietnam-white-paper-2019], provenance: published, note: "No alliances by doctrine."}
parameters:
  # Size and growth
  gdp: {value: 239, low: 227, high: 251, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 239.3, a gap of 0.1%."}
  gdp_ppp: {value: 877, low: 745, high: 1030, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1456 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.66 (rounded)."}
  growth_per_worker: {value: 5.4, low: 3.6, high: 6.7, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 6% a year; less 0.58 for people of working age. What came later is not used."}
  working_age_change: {value: 9, low: 6, high: 12, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 30, low: 29.2, high: 30.8, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.91, low: 1.72, high: 2.14, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 41, low: 35.7, high: 46.3, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 8.6, low: 7.6, high: 9.9, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 17.3, low: 16.3, high: 19.9, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 7, low: 3.5, high: 12, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged. Clothes and shoes pay most."}
  # Presence and threats
  hub_troops: {value: 0.036, low: 0.0306, high: 0.0432, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.55, low: 0.43, high: 0.67, unit: share, year: 2015, provenance: estimated,
            note: "Oil rig HYSY-981 off the Paracels in 2014; islands built in the Spratlys."}
  other_threat: {value: 0.08, low: 0.04, high: 0.13, unit: ratio, year: 2015, provenance: estimated,
                 note: "None but Cambodia's quarrels."}
  # Belief, promise, opinion
  hub_trust: {value: 0.4, low: 0.23, high: 0.57, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.04, low: 0.016, high: 0.064, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.147, low: 0.097, high: 0.197, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 74, low: 57, high: 91, unit: percent, year: 2015, source: [pew-2015], provenance: published,
                            note: "Pew, spring 2015."}
  # Politics and law at home
  nonalignment: {value: 0.72, low: 0.56, high: 0.88, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.42, low: 0.27, high: 0.57, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.1, low: -0.15, high: 0.35, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Trong and Dung, both with an eye on Washington after the rig."}
  government_spread: {value: 0.15, low: 0.08, high: 0.24, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.15, low: 0.083, high: 0.24, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.05, low: 0, high: 0.15, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.18, low: 0.1, high: 0.36, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.6, low: 0.2, high: 1.8, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
