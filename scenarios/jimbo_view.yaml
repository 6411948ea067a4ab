# Claims: C033, C042, C043, C044, C045
title: A pact on Jimbo's assumptions
question: What would an Asian NATO do if Jimbo's warnings were right?
label: A pact, as Jimbo fears
sentence: >-
  From 2027 the United States, Australia, Japan and the Philippines are in a defence pact. It is assumed that China
  tests the new pact and that partners outside it draw back.
events:
  2027: the pact is in force
group: Pacts
description: >-
  A pact in force, assuming that China tests it and outsiders draw back. Jimbo gives the direction of both effects.
  Their sizes are assumptions, chosen by a language model and not measured: crises over the members' claims double at
  first (pact_probing 1), and partners such as India and South Korea lean less towards the US and give the members 30%
  less help (pact_alienation 0.3). Neither has an effect without a pact, so both sides share these assumptions in:
  pactsim compare network_alone jimbo_view
extends: status_quo
parameters:
  pact_probing: 1
  pact_alienation: 0.3
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], minimum: 2, preparedness: 0.6, in_force: true}
