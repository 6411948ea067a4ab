"""Name and describe scenarios, their policies and their settings in plain language."""
