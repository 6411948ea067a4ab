"""Apply `--set` overrides to a scenario, and record what they changed."""
