# Claims: C102, C103, C120, C146
title: Clarity over Taiwan
question: What if Washington said clearly that it would defend Taiwan?
subject: expected_conquests.Taiwan
label: A promise to Taiwan
sentence: From 2027 the United States says clearly that it would defend Taiwan, though without a treaty.
events:
  2027: the promise is made
group: Washington
description: >-
  Washington states clearly that it would defend Taiwan. From 2027 its security guarantee rises from 0.45 to 0.8, where
  a treaty is 1. Compare with taiwan_ambiguity.
extends: status_quo
policies:
  - {id: clarity, type: security_guarantee, start: 2027, countries: [TWN], change: 0.35}
