# Claims: C023, C024, C025
title: Japan says no
question: What if Japan gained a say over US bases?
subject: expected_conquests.Taiwan
label: Japan says no
sentence: >-
  From 2028 Japan refuses half of the requests of the United States for bases and forces in other countries' wars.
events:
  2028: Japan begins to refuse
group: Asian capitals
description: >-
  Japan gains a say over US operations from its soil (Rust). From 2028 it refuses half of the requests that it would
  otherwise have granted. That share is an assumption.
extends: status_quo
policies:
  - {id: say, type: base_veto, start: 2028, countries: [JPN], share: 0.5}
