# Runs the README's two commands as they are written there.
name: README
on: [push, pull_request]
permissions:
  contents: read
jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      PY_PYTHON: "3.15"
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - if: runner.os != 'Windows'
        run: python3 -m venv .venv && . .venv/bin/activate && pip install . && pactsim compare status_quo asian_nato
      - if: runner.os != 'Windows'
        run: python3 -m venv .venv && . .venv/bin/activate && pip install ".[test]" && pytest
      - if: runner.os == 'Windows'
        shell: pwsh
        run: py -m venv .venv; $env:Path = "$PWD\.venv\Scripts;$env:Path"; .venv\Scripts\pip install .; pactsim compare status_quo asian_nato
      - if: runner.os == 'Windows'
        shell: pwsh
        run: py -m venv .venv; $env:Path = "$PWD\.venv\Scripts;$env:Path"; .venv\Scripts\pip install ".[test]"; pytest
