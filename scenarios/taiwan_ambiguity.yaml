# Claims: C008, C077, C103, C146
title: More ambiguity over Taiwan
question: What if Washington cast doubt on its promise to help Taiwan?
subject: expected_conquests.Taiwan
label: Doubt over Taiwan
sentence: From 2027 the United States makes it less certain that it would defend Taiwan, and reassures China.
events:
  2027: the promise becomes weaker
group: Washington
description: >-
  Washington casts doubt on its commitment to Taiwan. From 2027 its security guarantee falls by 0.25, where a treaty is
  1, and it reassures Beijing that the arrangement of 1979 holds (Rust).
extends: status_quo
policies:
  - {id: ambiguity, type: security_guarantee, start: 2027, countries: [TWN], change: -0.25}
  - {id: reassurance, type: reassurance, start: 2027, challenger: 0.2}
