# Claims: C046
title: A hasty pact
question: What if an offer of an Asian NATO that failed cost trust in America?
subject: trust.end@2032
label: A pact offered in haste
sentence: >-
  From 2027 the United States offers Australia, Japan and the Philippines a defence pact; if none is in force after four
  years, trust in the United States falls.
events:
  2027: the pact is offered
group: Pacts
description: >-
  An offer that fails does harm, as Jimbo warns. From 2031, the first year without a pact in force brings one blow to
  US credibility. Its size, 0.3 in log odds, is an assumption and decides whether the offer pays. Compare with
  status_quo, or with asian_nato, where a failed offer costs nothing.
extends: asian_nato
policies:
  - {id: failure, type: credibility_shock, start: 2031, size: -0.3, when: not pact_in_force}
