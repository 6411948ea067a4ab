# Claims: C081, C141, C153
title: Free trade in CPTPP
question: What if America returned to the Pacific trade accord?
label: Free trade in the accord
sentence: >-
  In 2029 the United States returns to the Pacific trade accord that it left, and over five years its market opens by
  15 per cent to Australia, Japan, Malaysia, New Zealand, Singapore and Vietnam. Its tariffs on them end at once.
events:
  2029: America rejoins the accord
  2034: its market is open as agreed
group: Trade with Washington
description: >-
  The US returns to the trade agreement that it left. In 2029 it ends its tariffs on the members in the region:
  Australia, Japan, Malaysia, New Zealand, Singapore and Vietnam. The removal of other barriers is assumed to raise
  their access to its market by 15% over five years.
extends: cptpp_return
policies:
  - {id: tariffs, type: tariff, start: 2029, rate: 0%, countries: [AUS, JPN, MYS, NZL, SGP, VNM]}
