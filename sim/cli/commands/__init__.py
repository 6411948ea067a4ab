"""Subcommands that list, check or export, rather than run an analysis.

Each command is a function with Typer annotations that returns an exit code. It needs an entry in the table in
`sim.common.schema.commands`, and example command lines in its module's `EXAMPLES`. Its docstring is its help text.
"""
