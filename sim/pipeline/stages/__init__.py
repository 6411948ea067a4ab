"""The stages of a study: simulate, analyse, draw and save. Start with `execute`."""
