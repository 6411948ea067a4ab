# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[SCENARIO] [default: asian_nato]'
- '--against SCENARIO [default: status_quo]'
- '--host ADDRESS [default: 127.0.0.1]'
- '--port N [default: 8765 or the next free one]'
- --no-browser
- --levers FILE
- '--evidence DIR [default: built-in]'
- -h, --help
- --port from 1 to 65535
pactsim dashboard asian_nat --no-browser:
  exit: 2
  names: [asian_nat, asian_nato]
pactsim dashboard --port 0:
  exit: 2
  names: [--port]
