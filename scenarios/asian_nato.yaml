extends: status_quo           # take its countries, years and runs
policies:
  - type: formal_pact         # the US offers a defence pact; `pactsim levers formal_pact` lists its fields
    id: pact                  # its name, as in --set pact.quorum=2
    start: 2027               # the first year of the offer
    invited: [AUS, JPN, PHL]  # the founders; all must sign, unless you add a `quorum`
    minimum: 2                # it lapses with fewer members
    preparedness: 0.6         # joint planning and command, from 0 (none) to 1 (fully integrated)

# The rest describes the scenario, and changes no result.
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
# Claims: C001, C034, C047, C048
