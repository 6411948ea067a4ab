# Claims: C007, C102, C103, C120
title: A pact with Taiwan
question: What if Taiwan were invited into an Asian NATO?
label: Asian NATO with Taiwan
sentence: >-
  From 2027 the United States offers Australia, Japan, the Philippines and Taiwan a pact in which an attack on one is
  an attack on all. Taiwan can replace a country that refuses.
events:
  2027: the pact is offered
group: Pacts
description: >-
  Taiwan is also invited. From 2027 the pact is offered to Australia, Japan, the Philippines and Taiwan, and any three
  bring it into force. Members would then be committed where war is most likely. In asian_nato all must sign; for the
  same rule here, add --set pact.quorum=4.
extends: asian_nato
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, PHL, TWN], quorum: 3, minimum: 2, preparedness: 0.6}
