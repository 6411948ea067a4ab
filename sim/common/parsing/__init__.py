"""Read YAML, CSV, workbooks, numbers and country names, keeping source locations for error messages."""
