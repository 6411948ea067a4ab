# Claims: C101, C102
title: Taiwan is attacked, inside an Asian NATO
question: What if Taiwan were a member of an Asian NATO when it is attacked?
label: Attacked (as a member)
sentence: >-
  From 2027 a pact binds Australia, Japan, the Philippines, Taiwan and the United States; in 2029 China attacks Taiwan.
events:
  2027: the pact is in force
  2029: China attacks Taiwan
group: Beijing
description: >-
  The same attack, with Taiwan as a member of the pact, which all invited countries join in 2027.
extends: taiwan_attacked_asian_nato
policies:
  - {id: pact, invited: [AUS, JPN, PHL, TWN]}
