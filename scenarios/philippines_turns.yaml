# Claims: C029, C056, C110
title: The Philippines turn
question: What if the Philippines turned towards China?
label: The Philippines turn
sentence: From July 2028 Philippine presidents lean towards China, and half of the American troops in the country leave.
events:
  2028: a president closer to China takes office
group: Asian capitals
description: >-
  Manila turns towards China, as it did before 2022. From July 2028 its presidents lean as far towards Beijing as
  Duterte does in history_2015, and close half of the sites that were opened to US troops. The Economist notes that the
  next president may reverse course. Closing the sites hardly affects Taiwan in the model, because bases count by their
  troops, and few are stationed there.
extends: status_quo
policies:
  - {id: manila, type: government, start: 2028-07-01, countries: [PHL], orientation: -0.7}
  - {id: sites, type: troop_change, start: 2028-07-01, change: -0.5, countries: [PHL]}
