# Claims: C131
title: Nuclear threats after a US exit
question: What if America left Asia, and China and North Korea made nuclear threats?
subject: nuclear
label: Nuclear threats
sentence: >-
  From 2029 the United States leaves Asia over four years, and from 2033 China and North Korea press their neighbours
  half as hard again.
events:
  2029: the withdrawal begins
  2033: the threats begin
group: Washington
description: >-
  Without the US umbrella, two neighbours with the bomb press harder (The Economist). The model has no nuclear
  contests, so the threats are scripted. From 2033 China's pressure, and the other threats to Japan and South Korea,
  are half as large again. That size is an assumption. Compare with hub_exit.
extends: hub_exit
policies:
  - {id: beijing, type: assertiveness, start: 2033, strength: 1.5}
  - {id: seoul, type: set_parameter, start: 2033, parameter: countries.KOR.other_threat, value: 1.8}
  - {id: tokyo, type: set_parameter, start: 2033, parameter: countries.JPN.other_threat, value: 0.675}
