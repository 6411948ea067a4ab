# Claims: C026, C098, C099, C118, C119, C152
title: Burden demands
question: What if Washington told Japan and Taiwan to spend more on defence?
subject: defence_spending.Japan
label: Pay more for defence
sentence: From 2027 the United States demands that Japan spend 2 per cent of its GDP on defence, and Taiwan 3 per cent.
events:
  2027: the demands are made
group: Washington
description: >-
  Washington demands defence spending of 2% of GDP from Japan and 3% from Taiwan. From 2027 they comply in part, at a
  cost in utility. The Economist expected a second Trump term to bring new demands on partners.
extends: status_quo
policies:
  - {id: japan, type: burden_demand, start: 2027, target: 2%, countries: [JPN]}
  - {id: taiwan, type: burden_demand, start: 2027, target: 3%, countries: [TWN]}
