# States that no longer exist. `names` lists their aliases, and `now` is the ISO code of the successor state, if any.
Soviet Union:
  names: [USSR, U.S.S.R., SUN, USR, Union of Soviet Socialist Republics, Russian Empire, Sowjetunion, URSS, 소련, 苏联, ソ連]
  now: RUS
German Federal Republic:
  names: [West Germany, Germany West, "Germany, West", Germany (West), "Germany, Fed. Rep.", Westdeutschland]
  now: DEU
German Democratic Republic:
  names: [East Germany, Germany East, "Germany, East", Germany (East), GDR, DDR, Deutsche Demokratische Republik]
Yugoslavia:
  names: [YUG, SFR Yugoslavia, "Yugoslavia, SFR", Serbia and Montenegro, SCG, Jugoslawien]
  now: SRB
Czechoslovakia:
  names: [CSK, Tschechoslowakei]
Yemen Arab Republic:
  names: [North Yemen, Yemen North, "Yemen, North"]
  now: YEM
Yemen People's Republic:
  names: [South Yemen, Yemen South, "Yemen, South", YMD, Democratic Yemen, People's Democratic Republic of Yemen]
Democratic Republic of Vietnam:
  names: [North Vietnam, Vietnam North, "Vietnam, North"]
  now: VNM
Republic of Vietnam:
  names: [South Vietnam, Vietnam South, "Vietnam, South", VDR]
Ottoman Empire:
  names: []
  now: TUR
