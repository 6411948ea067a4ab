# Claims: C009, C010, C012, C108
title: A pact under threat
question: What if China threatened to boycott each country that joins an Asian NATO?
label: China threatens joiners
sentence: >-
  From 2027 the United States offers Australia, Japan and the Philippines a defence pact; China threatens to block 30
  per cent of each member's exports to China for three years.
events:
  2027: the pact is offered
group: Beijing
description: >-
  China announces a boycott of each country that joins the pact. It would block 30% of that country's exports to China,
  for three years. Countries believe the threat in part, and weigh it before they sign. The size and the length are
  assumptions. Compare with asian_nato, or with china_punishes_members, where the same boycott comes as a surprise.
extends: asian_nato
policies:
  - {id: boycott, type: embargo, share: 30%, when: member, duration: 3, announced: true}
