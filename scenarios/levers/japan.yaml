title: What Tokyo can do
description: >-
  The government's orientation, the constitutional limit on collective defence, security cooperation with South Korea,
  the Philippines and Australia, and whether that cooperation includes a duty to defend each other.
policies:
  - {id: jp_government, type: government, start: 2027, countries: [JPN], orientation: 0}
  - {id: jp_duty, type: set_parameter, start: 2028, parameter: countries.JPN.duty_ceiling, value: 0.5}
  - {id: jp_korea, type: minilateral, start: 2027, members: [JPN, KOR], depth: 0}
  - {id: jp_south, type: minilateral, start: 2027, members: [AUS, JPN, PHL], depth: 0, duty: false}
levers:
  policies.jp_government.orientation: {low: -0.5, high: 0.5, step: 0.25, label: "government orientation (-1: China, 1: the US)"}
  policies.jp_duty.value: {low: 0.2, high: 0.8, step: 0.2, label: "strictness of legal limits (0: none)"}
  policies.jp_korea.depth: {low: 0, high: 0.4, step: 0.1, label: security cooperation with South Korea}
  policies.jp_south.depth: {low: 0, high: 0.4, step: 0.1, label: security cooperation with Australia and the Philippines}
  policies.jp_south.duty: {values: [false, true], label: duty to defend Australia and the Philippines}
