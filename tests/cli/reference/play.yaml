# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[SCENARIO] [default: asian_nato]'
- '[COUNTRY] [default: JPN]'
- '--host ADDRESS [default: 127.0.0.1]'
- '--port N [default: 8765 or the next free one]'
- --no-browser
- --levers FILE
- '--evidence DIR [default: built-in]'
- -h, --help
- --port from 1 to 65535
pactsim play asian_nato Jappan --no-browser:
  exit: 2
  names: [COUNTRY, Jappan, Japan]
pactsim play Jappan --no-browser:
  exit: 2
  names: [COUNTRY, Jappan, Japan]
pactsim play China --no-browser:
  exit: 2
  names: [COUNTRY]
