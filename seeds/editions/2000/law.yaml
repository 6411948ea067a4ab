# The US calendar as of 2000.
base_administration: {value: 1, low: 1, high: 1, unit: index, year: 2000, provenance: estimated, note: "Clinton's last year"}
inauguration_year: {value: 2001, low: 2001, high: 2001, unit: year, source: [us-constitution], provenance: published}
america_first_wins: {value: 0.1, low: 0, high: 0.25, unit: probability, provenance: estimated, note: "both candidates of 2000 stood for the alliances"}
# Treaties that the United States offers by chance.
offer: {value: 0.002, low: 0.0005, high: 0.02, unit: per_year, source: [us-treaties-in-force], provenance: estimated, draw: even, note: "2 offers in 1,306 state-years in 2005-14."}
