# Claims: C021, C022, C023, C025, C138
title: Japan without bases
question: What if Japan sent the American troops home?
subject: defenders_prevail
label: Japan without US troops
sentence: >-
  From 2029 Japanese governments lean to neither side and all American troops leave the country, while the defence
  treaty remains.
events:
  2029: the troops leave
group: Asian capitals
description: >-
  A nationalist government expels US forces. From 2029 Tokyo leans to neither side and hosts no foreign troops, as the
  constitution drafted by Sanseito requires (Rust). The treaty remains.
extends: status_quo
policies:
  - {id: tokyo, type: government, start: 2029, countries: [JPN], orientation: 0}
  - {id: bases, type: troop_change, start: 2029, change: -1, countries: [JPN]}
