# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[STUDY] [default: latest]'
- '--figure NAME [default: all]'
- --country, --countries NAME
- --outcome NAME
- '--format FORMAT [default: png and svg]'
- --title TEXT
- --no-headline
- '--dpi N [default: 150]'
- '-o, --output PATH [default: STUDY/figures]'
- '--results DIR [default: results]'
- -h, --help
- --dpi from 50 to 600
pactsim run us_retreat --set horizon.end=2030 --replicates 4 --workers 1 --no-figures --json:
  exit: 0
pactsim plot results/run-*:
  exit: 0
  text: [results/run-us_retreat-*/figures/paths.png, results/run-us_retreat-*/figures/paths.svg, results/run-us_retreat-*/figures/overview.png,
    results/run-us_retreat-*/figures/overview.svg, results/run-us_retreat-*/figures/alignment.png, results/run-us_retreat-*/figures/alignment.svg,
    results/run-us_retreat-*/figures/sides.png, results/run-us_retreat-*/figures/sides.svg, results/run-us_retreat-*/figures/postures.png,
    results/run-us_retreat-*/figures/postures.svg, results/run-us_retreat-*/figures/network.png, results/run-us_retreat-*/figures/network.svg,
    results/run-us_retreat-*/figures/map.png, results/run-us_retreat-*/figures/map.svg, results/run-us_retreat-*/figures/flashpoints.png,
    results/run-us_retreat-*/figures/flashpoints.svg, results/run-us_retreat-*/figures/timeline-us_retreat.png,
    results/run-us_retreat-*/figures/timeline-us_retreat.svg]
  files: [results/run-us_retreat-*/figures/alignment.png, results/run-us_retreat-*/figures/alignment.svg, results/run-us_retreat-*/figures/flashpoints.png,
    results/run-us_retreat-*/figures/flashpoints.svg, results/run-us_retreat-*/figures/map.png, results/run-us_retreat-*/figures/map.svg,
    results/run-us_retreat-*/figures/network.png, results/run-us_retreat-*/figures/network.svg, results/run-us_retreat-*/figures/overview.png,
    results/run-us_retreat-*/figures/overview.svg, results/run-us_retreat-*/figures/paths.png, results/run-us_retreat-*/figures/paths.svg,
    results/run-us_retreat-*/figures/postures.png, results/run-us_retreat-*/figures/postures.svg, results/run-us_retreat-*/figures/sides.png,
    results/run-us_retreat-*/figures/sides.svg, results/run-us_retreat-*/figures/timeline-us_retreat.png, results/run-us_retreat-*/figures/timeline-us_retreat.svg]
pactsim plot gone:
  exit: 2
  names: [gone]
pactsim plot .:
  exit: 2
  names: [.]
