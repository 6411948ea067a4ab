"""Scripts that change a rule of the reference model."""
