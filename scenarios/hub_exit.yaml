# Claims: C126, C127, C129, C130, C131
title: America leaves Asia
question: What if America left Asia?
subject: nuclear
label: America leaves Asia
sentence: >-
  From 2029 the United States withdraws its troops, forces and promises from Asia over four years, and then ends its
  treaties there.
events:
  2029: the withdrawal begins
  2033: the last treaties are gone
group: Washington
description: >-
  The United States leaves Asia over four years. From 2029 it withdraws its forces, troops and guarantees, and the last
  treaties end at the end of 2032. The Economist notes that without the US, its allies have half of China's GDP and no
  nuclear umbrella.
extends: status_quo
policies:
  - {id: exit, type: hub_exit, start: 2029, years: 4}
