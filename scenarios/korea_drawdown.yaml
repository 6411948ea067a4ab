# Claims: C121, C123, C124, C125
title: Drawdown in Korea
question: What if half of the American troops left South Korea?
subject: nuclear.Korea
label: Troops leave Korea
sentence: In 2028 half of the American troops leave South Korea for good.
events:
  2028: half of the troops leave
group: Washington
description: >-
  Half of the US troops leave South Korea in 2028. The Economist warns that a drawdown might lead it to build nuclear
  weapons, which seven in ten South Koreans favour.
extends: status_quo
policies:
  - {id: troops, type: troop_change, start: 2028, change: -0.5, countries: [KOR]}
