# Claims: C136
title: A pact with a veto
question: What if every member of an Asian NATO had a veto?
subject: defenders_prevail
label: A pact with a veto
sentence: >-
  From 2027 the United States offers Australia, Japan and the Philippines a defence pact in which any member can keep
  all of them out of other wars.
events:
  2027: the pact is offered
group: Pacts
description: >-
  The pact is offered, and its members decide together. They take part in a war that the pact does not cover only if
  all of them would. The unsigned essay argues that a great power gets its way more easily in bilateral treaties.
  Compare with asian_nato, in which each member decides for itself.
extends: asian_nato
policies:
  - {id: pact, command: veto}
