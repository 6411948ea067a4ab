# Philippines as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Philippines
role: spoke
posture: {value: ally, year: 2015, source: [us-treaties-in-force], provenance: estimated,
          note: "Treaty ally; the enhanced cooperation agreement of 2014 lets the US back on bases; a case against China at The Hague."}
treaty: {value: in_force, year: 1951, source: [us-treaties-in-force], provenance: published, note: "Mutual Defense Treaty of 1951."}
parameters:
  # Size and growth
  gdp: {value: 306, low: 291, high: 321, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 306.6, a gap of 0.2%."}
  gdp_ppp: {value: 801, low: 681, high: 945, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1202 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.5 (rounded)."}
  growth_per_worker: {value: 4.7, low: 2.9, high: 6, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 6% a year; less 1.33 for people of working age. What came later is not used."}
  working_age_change: {value: 22, low: 19, high: 25, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 23.2, low: 22.4, high: 24, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.09, low: 0.98, high: 1.22, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 20, low: 17.4, high: 22.6, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 10.9, low: 9.9, high: 12.5, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 15, low: 14, high: 17.2, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 2.3, low: 1.1, high: 3.9, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.237, low: 0.201, high: 0.284, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.6, low: 0.48, high: 0.72, unit: share, year: 2015, provenance: estimated,
            note: "Scarborough Shoal lost in 2012; islands built in the Spratlys in 2014-15."}
  other_threat: {value: 0.06, low: 0.03, high: 0.096, unit: ratio, year: 2015, provenance: estimated,
                 note: "Rebels at home."}
  # Belief, promise, opinion
  hub_trust: {value: 0.66, low: 0.49, high: 0.83, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.04, low: 0.016, high: 0.064, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.549, low: 0.499, high: 0.599, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 43, low: 26, high: 60, unit: percent, year: 2015, source: [pew-2015], provenance: published,
                            note: "Pew, spring 2015."}
  # Politics and law at home
  nonalignment: {value: 0.15, low: 0, high: 0.31, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.22, low: 0.07, high: 0.37, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: 0.4, low: 0.15, high: 0.65, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Aquino III, China's accuser."}
  government_spread: {value: 0.6, low: 0.31, high: 0.97, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.17, low: 0.094, high: 0.27, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.02, low: 0, high: 0.12, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.1, low: 0.02, high: 0.28, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 1.6, low: 0.56, high: 3.6, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
