# Claims: C014, C015, C016, C017
title: China cuts off supplies
question: What if China withheld critical supplies from America's allies?
subject: economic_loss
label: China cuts off supplies
sentence: >-
  In 2027 and 2028 China withholds a tenth of its exports to Australia, Japan, the Philippines and South Korea.
events:
  2027: the export controls begin
  2029: the export controls end
group: Beijing
description: >-
  China puts export controls on four US allies for two years. They lose 10% of their imports from China, such as
  rare earths. The loss grows with a country's import_dependence. The controls apply whatever its posture, so leaving the US
  would not end them.
extends: status_quo
policies:
  - {id: controls, type: export_controls, start: 2027, end: 2028, countries: [AUS, JPN, KOR, PHL], share: 10%}
