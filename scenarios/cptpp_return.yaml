# Claims: C081, C141, C153
title: Return to CPTPP
question: What if America returned to the Pacific trade accord, but kept its tariffs?
label: Back to the trade accord
sentence: >-
  In 2029 the United States returns to the Pacific trade accord that it left, and over five years its market opens by
  15 per cent to Australia, Japan, Malaysia, New Zealand, Singapore and Vietnam. Its tariffs on them stay.
events:
  2029: America rejoins the accord
  2034: its market is open as agreed
group: Trade with Washington
description: >-
  The US returns to the trade agreement that it left. From 2029 access to its market rises by 15% over five years for
  the members in the region: Australia, Japan, Malaysia, New Zealand, Singapore and Vietnam. Its tariffs on
  them stay; cptpp_free_trade ends those too.
extends: status_quo
policies:
  - {id: cptpp, type: trade_access, start: 2029, change: 0.15, years: 5, countries: [AUS, JPN, MYS, NZL, SGP, VNM]}
