# Claims: C044, C045, C065, C121
title: A pact with Korea
question: What if South Korea were invited into an Asian NATO?
label: Asian NATO with Korea
sentence: >-
  From 2027 the United States offers Australia, Japan, the Philippines and South Korea a pact in which an attack on
  one is an attack on all. South Korea can replace a country that refuses.
events:
  2027: the pact is offered
group: Pacts
description: >-
  South Korea is also invited. From 2027 the pact is offered to Australia, Japan, South Korea and the Philippines, and
  any three bring it into force. Jimbo warns that a pact without South Korea and India could undermine the cooperation
  that it is meant to serve. In asian_nato all must sign; for the same rule here, add --set pact.quorum=4.
extends: asian_nato
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, KOR, PHL], quorum: 3, minimum: 2, preparedness: 0.6}
