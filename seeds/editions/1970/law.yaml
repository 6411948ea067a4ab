# The US calendar as of 1970.
base_administration: {value: 1, low: 1, high: 1, unit: index, year: 1970, provenance: estimated, note: "Nixon's first term; what was then common to both parties is called internationalist here"}
inauguration_year: {value: 1973, low: 1973, high: 1973, unit: year, source: [us-constitution], provenance: published}
america_first_wins: {value: 0.15, low: 0, high: 0.35, unit: probability, provenance: estimated, note: "weariness of the war: McGovern's call to come home"}
# Treaties that the United States offers by chance.
offer: {value: 0.002, low: 0.0005, high: 0.02, unit: per_year, source: [us-treaties-in-force], provenance: estimated, draw: even, note: "2 offers in 1,306 state-years in 2005-14."}
