# Claims: C009, C010, C014, C043
title: China punishes pact members
question: What if China boycotted each country that joins an Asian NATO?
subject: economic_loss.Australia
label: China boycotts members
sentence: >-
  From 2027 the United States offers Australia, Japan and the Philippines a defence pact; after a country joins, China
  blocks 30 per cent of its exports to China for three years.
events:
  2027: the pact is offered
group: Beijing
description: >-
  China retaliates against each country that joins the pact. From the next year it blocks 30% of that country's exports
  to China, for three years. The size and the length are assumptions. Countries do not foresee the boycott, so it deters
  none from joining. Compare with asian_nato.
extends: asian_nato
policies:
  - {id: boycott, type: embargo, share: 30%, when: member, duration: 3}
