# Claims: C115, C123, C126, C130
title: US retreat
question: What if America pulled back from Asia?
label: America pulls back
sentence: >-
  The United States abandons Ukraine in 2027; from 2028 half of its troops leave Japan and South Korea and its forces
  for Asia shrink by two fifths; from 2029 America First presidents stay in office.
events:
  2027: Ukraine is abandoned
  2028: half of the troops leave Japan and South Korea; forces for Asia fall 40%
  2029: another America First president takes office
group: Washington
description: >-
  The US withdraws troops and reduces its commitment. It abandons Ukraine in 2027, which The Economist argues would
  matter for Asia. From 2028 half of the troops leave Japan and South Korea, and the forces committed to the region fall
  by 40%. America First administrations stay in office.
extends: status_quo
policies:
  - {id: ukraine, type: credibility_shock, start: 2027, size: -0.5}
  - {id: troops, type: troop_change, start: 2028, change: -0.5, countries: [JPN, KOR]}
  - {id: commitment, type: commitment, start: 2028, change: -0.4}
  - {id: america_first, type: administration, start: 2029, holder: america_first}
