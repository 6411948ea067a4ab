# Claims: C102, C115
title: Taiwan is attacked, after a US retreat
question: What if America had pulled back from Asia when Taiwan is attacked?
label: Attacked (US retreat)
sentence: >-
  The United States abandons Ukraine in 2027 and begins to pull back from Asia in 2028; in 2029 China attacks Taiwan.
events:
  2027: Ukraine is abandoned
  2028: half of the troops leave Japan and South Korea; forces for Asia fall 40%
  2029: China attacks Taiwan
group: Beijing
description: The same attack after the retreat of the scenario `us_retreat`. Compare with taiwan_attacked.
extends: us_retreat
replicates: 1000
policies:
  - {id: attack, type: war, start: 2029, flashpoints: [taiwan_strait]}
