# Claims: C003, C026
title: A pact under US command
question: What if Washington decided which wars an Asian NATO fights?
label: A pact under US command
sentence: >-
  From 2027 the United States offers Australia, Japan and the Philippines a defence pact in which it decides which
  other wars they join.
events:
  2027: the pact is offered
group: Pacts
description: >-
  The pact is offered, and the US decides who fights (Rust). In a war that the pact does not cover, such as one over
  Taiwan, members always lend their bases and owe the pact's full duty. They foresee that cost. Compare with
  asian_nato, in which each member decides for itself.
extends: asian_nato
policies:
  - {id: pact, command: us}
