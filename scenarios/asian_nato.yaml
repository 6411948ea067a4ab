# Claims: C001, C034, C047, C048
title: Asian NATO
question: What if Asia were offered its own NATO?
label: An Asian NATO
sentence: >-
  From 2027 the United States offers Australia, Japan and the Philippines a pact in which an attack on one is an
  attack on all.
events:
  2027: the pact is offered
group: Pacts
description: >-
  A collective-defence pact is offered to Ratner's core four. From 2027 the United States offers Australia, Japan and
  the Philippines a mutual-defence treaty with joint planning and command. All three must ratify before it enters into
  force. Each signs if membership has a higher utility than refusing. The US administration must consent too, which an
  America First one may not. To see its effects if all join, add --set policies.pact.in_force=true.
extends: status_quo
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], quorum: 3, minimum: 2, preparedness: 0.6}
