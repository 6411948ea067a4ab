# Claims: C001, C102
title: Taiwan is attacked, with an Asian NATO
question: What if Asia had its own NATO when Taiwan is attacked?
label: Attacked (Asian NATO)
sentence: >-
  From 2027 a pact binds Australia, Japan, the Philippines and the United States; in 2029 China attacks Taiwan, which is
  no member.
events:
  2027: the pact is in force
  2029: China attacks Taiwan
group: Beijing
description: >-
  The same attack, after Australia, Japan and the Philippines have all joined a pact in 2027. Taiwan is not a
  member. The members plan jointly, but owe it no more than any ally of the United States does.
extends: taiwan_attacked
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], minimum: 2, preparedness: 0.6, in_force: true}
