# Claims: C033, C042, C095
title: The network alone
question: What if Asia deepened its small partnerships, with no help from Washington?
subject: defenders_prevail
label: Partnerships alone
sentence: >-
  From 2027 Australia, India, Japan, the Philippines and South Korea are asked to work together more closely in twos
  and threes.
events:
  2027: the partnerships are deepened
group: Networks and dialogue
description: The ties of deepen_the_network, without its US reassurance. This tests Jimbo's network by itself.
extends: deepen_the_network
policies:
  - {id: attention, remove: true}
