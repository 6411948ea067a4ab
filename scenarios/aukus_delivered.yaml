# Claims: C038, C039, C054, C152
title: AUKUS delivered
question: What if Australia gets its nuclear submarines?
subject: capability.Australia
label: Submarines delivered
sentence: >-
  From 2032 Australia receives the American submarines that it was promised, which add a quarter to the strength of
  its forces over twelve years.
events:
  2032: the first submarines arrive
  2044: the fleet is complete
group: Washington
description: >-
  Australia receives its submarines. From 2032 they raise its military capability by a quarter over twelve years. The
  size of this gain is an assumption. Compare with submarines_withheld.
extends: status_quo
policies:
  - {id: aukus, type: arms_and_technology, start: 2032, countries: [AUS], change: 0.25, years: 12}
