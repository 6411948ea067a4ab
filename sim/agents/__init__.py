"""The Mesa interface of the model: `Country`, the Mesa model, and the support for custom rules.

Read `country.py` first. `activation.py` calls its methods, and `situation.py` hands each country its own values.
"""
