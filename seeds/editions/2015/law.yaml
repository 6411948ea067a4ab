# The US calendar as of 2015.
base_administration: {value: 1, low: 1, high: 1, unit: index, year: 2015, provenance: estimated, note: "Obama's second term"}
inauguration_year: {value: 2017, low: 2017, high: 2017, unit: year, source: [us-constitution], provenance: published}
america_first_wins: {value: 0.2, low: 0.05, high: 0.4, unit: probability, provenance: estimated, note: "what a contemporary would have given in the summer of 2015; history took the other turn in 2016"}
# Treaties that the United States offers by chance.
offer: {value: 0.002, low: 0.0005, high: 0.02, unit: per_year, source: [us-treaties-in-force], provenance: estimated, draw: even, note: "2 offers in 1,306 state-years in 2005-14."}
