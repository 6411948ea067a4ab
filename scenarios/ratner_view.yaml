# Claims: C034, C047, C048, C049
title: A pact on Ratner's assumptions
question: What would an Asian NATO do if Ratner's hopes were right?
label: A pact, as Ratner hopes
sentence: >-
  From 2027 the United States, Australia, Japan and the Philippines are in a defence pact. It is assumed that the treaty
  itself neither angers China nor invites a test, and that no partner draws back.
events:
  2027: the pact is in force
group: Pacts
description: >-
  A pact in force, assuming no added anger, no probing and no alienation. The three zeros are assumptions, chosen by a
  language model to represent Ratner's case and not measured. Siding fully with the US still provokes China.
  pact_anger also applies to deeper ties, so give the network the same value:
  pactsim compare network_alone ratner_view --set parameters.pact_anger=0
extends: status_quo
parameters:
  pact_anger: 0
  pact_probing: 0
  pact_alienation: 0
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], minimum: 2, preparedness: 0.6, in_force: true}
