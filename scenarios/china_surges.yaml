# Claims: C005, C052, C061, C062
title: China surges
question: What if China's economy surged ahead?
label: China surges
sentence: From 2027 China's economy grows one and a half percentage points a year faster than expected.
events:
  2027: Chinese growth picks up
group: Beijing
description: >-
  Chinese growth is 1.5 percentage points higher from 2027. This represents success in clean technology, chips and
  quantum computing (Walt).
extends: status_quo
policies:
  - {id: growth, type: growth, start: 2027, power: challenger, change: 1.5}
