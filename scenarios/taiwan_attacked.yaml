# Claims: C007, C102, C103
title: Taiwan is attacked
question: What if China attacked Taiwan in 2029?
label: Taiwan is attacked
sentence: In 2029 China attacks Taiwan.
events:
  2029: China attacks Taiwan
group: Beijing
description: >-
  China attacks Taiwan in 2029, regardless of deterrence. The alliances of that year determine who intervenes, whether
  Taiwan holds out and what the war costs its neighbours. The variants of this scenario start from other alliances.
extends: status_quo
replicates: 1000
policies:
  - {id: attack, type: war, start: 2029, flashpoints: [taiwan_strait]}
