"""The Mesa interface of the model: `Country`, the Mesa model, and the support for custom rules.

The countries' built-in behaviour is in `sim.model`, which computes it for all countries and worlds at once:

    sim/model/phases.py   the year
    sim/model/utility.py  what a country wants, which a rule changes with `Country.see` and `Country.weigh`
    sim/model/choice.py   how it decides, which a rule changes with `Country.choose`
"""
