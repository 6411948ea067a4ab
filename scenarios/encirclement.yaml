# Claims: C006, C009, C029, C043, C120
title: Encirclement
question: What if America did everything that Beijing calls encirclement?
subject: crises
label: China encircled
sentence: >-
  From 2027 the United States offers six countries, Taiwan among them, a defence pact, has half as many troops again
  in Japan, South Korea and the Philippines, and promises more clearly to defend Taiwan.
events:
  2027: the pact is offered and more American troops arrive
group: Pacts
description: >-
  Everything that Beijing calls encirclement at once. From 2027 a pact is offered to six including Korea and Taiwan,
  American troops in Japan, Korea and the Philippines rise by half, and the promise to Taiwan becomes clear. Rust
  and Goldstein: this breeds the crises it should prevent; Ratner: it prevents them. The disputed numbers decide.
extends: status_quo
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, IND, JPN, KOR, PHL, TWN], quorum: 4, minimum: 2, preparedness: 0.6}
  - {id: troops, type: troop_change, start: 2027, change: 0.5, countries: [JPN, KOR, PHL]}
  - {id: clarity, type: security_guarantee, start: 2027, countries: [TWN], change: 0.35}
