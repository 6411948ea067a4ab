# Claims: C041, C046, C150
title: Ties keep growing
question: What if security ties across Asia kept growing without any grand design?
subject: defenders_prevail
label: Ties keep growing
sentence: >-
  In 2027, 2031, 2035 and 2039, all countries but Taiwan may work a little more closely with each other on
  security, with no treaty.
events:
  2027: ties begin to grow
  2031: ties grow again
  2035: ties grow again
  2039: ties grow again
group: Networks and dialogue
description: >-
  Security ties grow steadily, without a treaty (Jimbo). Every four years from 2027, all countries but Taiwan may
  deepen their ties by a further 0.08, and do so if that raises their utility. This assumes that every willing pair
  keeps the pace of the fastest pairs since 1990.
extends: status_quo
policies:
  - {id: first, type: minilateral, start: 2027, members: [AUS, IDN, IND, JPN, KOR, MYS, NZL, PHL, SGP, THA, VNM], depth: 0.08}
  - {id: second, type: minilateral, start: 2031, members: [AUS, IDN, IND, JPN, KOR, MYS, NZL, PHL, SGP, THA, VNM], depth: 0.08}
  - {id: third, type: minilateral, start: 2035, members: [AUS, IDN, IND, JPN, KOR, MYS, NZL, PHL, SGP, THA, VNM], depth: 0.08}
  - {id: fourth, type: minilateral, start: 2039, members: [AUS, IDN, IND, JPN, KOR, MYS, NZL, PHL, SGP, THA, VNM], depth: 0.08}
