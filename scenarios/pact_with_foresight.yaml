# Claims: C043
title: A pact whose crises are foreseen
question: What if governments foresaw the crises that an Asian NATO provokes?
label: A pact with foresight
sentence: >-
  From 2027 the United States offers Australia, Japan and the Philippines a defence pact, and each weighs the crises
  that it would provoke.
events:
  2027: the pact is offered
group: Pacts
description: >-
  The pact is offered, and each invitee counts the crises that its signature would provoke or deter. Rust and Jimbo
  object that a pact would provoke China. Compare with asian_nato, in which this cannot stop a signature.
extends: asian_nato
parameters:
  crisis_foresight: 1
