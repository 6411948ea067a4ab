"""Build models from scenarios and run batches of worlds in parallel.

Read the modules in this order:

- `request`: what the user asked to simulate. `run_options` declares the options that `run` and `compare` share.
- `factory`: builds one model per scenario for a batch of worlds.
- `runner`: `run_worlds`, the loop over batches. It uses `batches` to run one batch, `workers` to spread batches over
  processes, `interrupts` to handle Ctrl-C and `output` to collect the results.
- `measurement`: `simulate_and_measure_outcomes`, an alternative to `run_worlds` that keeps only selected outcomes.
- `tables`, `parameter_table`, `provenance`: what a study stores about the run.
- `diagnostics`: notes on decisions that countries could not follow.
"""
