# Claims: C082, C011
title: Tariffs on cars
question: What if American tariffs on Japanese and Korean cars went back up?
label: Car tariffs go back up
sentence: >-
  From 2027 American tariffs on cars and parts are 27.5 per cent for Japan and 25 per cent for South Korea, instead of
  15.
events:
  2027: car tariffs rise
group: Trade with Washington
description: >-
  US tariffs on cars and parts return to their level of mid-2025. From 2027 they are 27.5% for Japan and 25% for South
  Korea, instead of 15%. They apply to a third of these countries' exports to the United States (customs data of both,
  2024).
extends: status_quo
policies:
  - {id: japan, type: tariff, start: 2027, change: 12.5, sector: cars, coverage: 34%, countries: [JPN]}
  - {id: korea, type: tariff, start: 2027, change: 10, sector: cars, coverage: 34%, countries: [KOR]}
