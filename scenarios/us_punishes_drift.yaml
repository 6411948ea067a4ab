# Claims: C002, C011, C080
title: Tariffs on drifting allies
question: What if Washington put tariffs on any ally that drifts away?
label: Drifting allies pay
sentence: >-
  The United States raises its tariffs on an ally by 25 points for as long as that ally's alignment with it is below
  0.6, on a scale from -1 to 1.
events: {}
group: Trade with Washington
description: >-
  Washington penalises each treaty ally that drifts. Its tariffs on an ally are 25 percentage points higher in each year
  after one in which that ally's alignment is below 0.6. The size and the threshold are assumptions. Allies do not
  foresee the tariff, or that a return would end it.
extends: status_quo
policies:
  - {id: penalty, type: tariff, change: 25, countries: [allies], while: alignment < 0.6}
