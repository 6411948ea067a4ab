# Claims: C096
title: A Pacific pact in 1951
question: What if a Pacific NATO had been offered in 1951?
label: A Pacific pact in 1951
sentence: >-
  In 1951 the United States offers Australia, Japan, New Zealand and the Philippines one defence pact beside the treaties
  of that year, and the years up to 1969 run on from there.
events:
  1951: the pact is offered
  1953: America offers South Korea a treaty
  1965: America goes to war in Vietnam
group: History
description: >-
  The pact that Washington proposed in January 1951, offered to states that already have their bilateral treaties. All
  four must ratify. Historically it was dropped, because the other three did not want to be allied with Japan, and some
  not with each other. pacific_pact_1951 offers it instead of the treaties.
extends: history_1951
policies:
  - {id: pact, type: formal_pact, start: 1951, invited: [AUS, JPN, NZL, PHL], minimum: 2, preparedness: 0.2}
