# The US calendar as of 1990.
base_administration: {value: 1, low: 1, high: 1, unit: index, year: 1990, provenance: estimated, note: "George H. W. Bush, in office since January 1989; what was then common to both parties is called internationalist here"}
inauguration_year: {value: 1993, low: 1993, high: 1993, unit: year, source: [us-constitution], provenance: published}
america_first_wins: {value: 0.1, low: 0, high: 0.25, unit: probability, provenance: estimated, note: "both parties stood for the alliances; a small chance of a turn inward (Buchanan, Perot in 1992)"}
# Treaties that the United States offers by chance.
offer: {value: 0.002, low: 0.0005, high: 0.02, unit: per_year, source: [us-treaties-in-force], provenance: estimated, draw: even, note: "2 offers in 1,306 state-years in 2005-14."}
