# Claims: C002, C011, C080
title: Asian NATO with tariffs
question: What if an Asian NATO came with higher US tariffs?
label: Asian NATO plus tariffs
sentence: >-
  From 2027 the United States offers Australia, Japan and the Philippines a defence pact, and raises its tariffs on
  the whole region by 15 points.
events:
  2027: the pact is offered and tariffs rise
group: Pacts
description: >-
  The same pact, while US tariffs on all countries rise by 15 percentage points from 2027. Rust, Feigenbaum and Walt
  argue that economic coercion undermines support for US security policy.
extends: asian_nato
policies:
  - {id: tariffs, type: tariff, start: 2027, change: 15}
