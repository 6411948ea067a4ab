# Thailand as of 2015: what a run that starts then takes as given. Field names and units: ../../../parameters.yaml.
name: Thailand
role: spoke
posture: {value: hedge, year: 2015, source: [us-treaties-in-force, sipri-arms], provenance: estimated,
          note: "Treaty stands, but the coup of May 2014 cooled it: exercises cut, the junta turns to Beijing for submarines and rails."}
treaty: {value: in_force, year: 1954, source: [us-treaties-in-force], provenance: published, note: "Southeast Asia Collective Defense Treaty and the communique of 1962."}
parameters:
  # Size and growth
  gdp: {value: 401, low: 381, high: 421, unit: billion_usd, year: 2015, source: [world-bank-wdi, sipri-milex], provenance: published,
        note: "Checked against military spending over its share of GDP (SIPRI): 406.4, a gap of 1.3%."}
  gdp_ppp: {value: 1350, low: 1150, high: 1590, unit: billion_intl_usd, year: 2015, source: [cia-factbook, world-bank-wdi], provenance: derived,
            note: "The 1558 of 2024, dollars of 2021, taken back by real growth since, a factor of 1.15 (rounded)."}
  growth_per_worker: {value: 4.3, low: 2.5, high: 5.6, unit: percent_per_year, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                      note: "A contemporary would have expected output to grow by 3.9% a year; plus 0.41, for people of working age grow fewer. What came later is not used."}
  working_age_change: {value: -6, low: -9, high: -3, unit: percent_change, year: "2015-2030", source: [un-wpp-2024], provenance: estimated,
                       note: "Rounded; not re-checked against the published tables."}
  median_age: {value: 37, low: 36.2, high: 37.8, unit: years, year: 2015, source: [un-wpp-2024], provenance: estimated,
               note: "Rounded; not re-checked against the published tables."}
  # Effort, trade and tariffs
  defence_effort: {value: 1.34, low: 1.21, high: 1.5, unit: percent_of_gdp, year: 2015, source: [sipri-milex], provenance: published}
  exports_gdp: {value: 43, low: 37.4, high: 48.6, unit: percent_of_gdp, year: 2015, source: [oecd-tiva, world-bank-wdi], provenance: estimated,
                note: "Exports of goods and services over GDP times a domestic share of value added, rounded."}
  export_share_challenger: {value: 11.1, low: 10.1, high: 12.8, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                            note: "Goods exports as the country reports them."}
  export_share_hub: {value: 11.2, low: 10.2, high: 12.9, unit: percent, year: 2015, source: [imf-dots], provenance: published,
                     note: "Goods exports as the country reports them."}
  hub_tariff: {value: 1.6, low: 0.8, high: 2.7, unit: tariff_percent, year: 2015, source: [usitc-tariffs], provenance: estimated,
               note: "US duties averaged 1.5% of all imports and 5% of dutiable ones; the country's by the mix of its goods, judged."}
  # Presence and threats
  hub_troops: {value: 0.29, low: 0.246, high: 0.348, unit: thousand_persons, year: 2015, source: [dmdc-troops], provenance: published,
               note: "Active-duty personnel, embassy guards included."}
  dispute: {value: 0.01, low: 0, high: 0.13, unit: share, year: 2015, provenance: estimated,
            note: "None."}
  other_threat: {value: 0.3, low: 0.15, high: 0.48, unit: ratio, year: 2015, provenance: estimated,
                 note: "Revolt in the south, Cambodia's temple border."}
  # Belief, promise, opinion
  hub_trust: {value: 0.38, low: 0.21, high: 0.55, unit: probability, year: 2015, provenance: estimated,
              note: "Judged from what the government planned on and said; no poll asks it."}
  guarantee: {value: 0.08, low: 0.032, high: 0.13, unit: share, year: 2015, provenance: estimated,
              note: "Judged: nothing beyond a treaty binds; arms and practice leave a residue."}
  regime: {value: 0.152, low: 0.102, high: 0.202, unit: share, year: 2015, source: [vdem], provenance: published}
  challenger_unfavourable: {value: 20, low: 3, high: 37, unit: percent, year: 2015, provenance: estimated,
                            note: "Judged from press, parties and government; no comparable poll."}
  # Politics and law at home
  nonalignment: {value: 0.5, low: 0.34, high: 0.66, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by declared policy."}
  duty_ceiling: {value: 0.1, low: 0, high: 0.25, unit: share, year: 2015, provenance: estimated,
                 note: "Judged by constitution, law and practice."}
  government_orientation: {value: -0.3, low: -0.55, high: -0.05, unit: signed_share, year: 2015, provenance: estimated,
                           note: "Prayut's junta, snubbed by Washington."}
  government_spread: {value: 0.35, low: 0.18, high: 0.56, unit: share, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
  government_turnover: {value: 0.45, low: 0.25, high: 0.72, unit: per_year, year: 2015, provenance: estimated,
                        note: "Judged by changes of government in the decade before."}
  # Nuclear option and treaty making
  nuclear_latency: {value: 0.03, low: 0, high: 0.13, unit: share, year: 2015, provenance: estimated,
                    note: "Judged by reactors, fuel work and rockets of the time."}
  nuclear_support: {value: 0.08, low: 0, high: 0.26, unit: share, year: 2015, provenance: estimated,
                    note: "Judged; no poll."}
  nuclear_armed: {value: 0, low: 0, high: 0, unit: share, year: 2015, source: [npt], provenance: published,
                  note: "No weapons."}
  ratification_rate: {value: 0.4, low: 0.12, high: 1.2, unit: per_year, year: 2015, provenance: estimated,
                      note: "As today, with a wider range: no better figure for this time."}
