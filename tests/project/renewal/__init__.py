"""The parts of the manual that scripts write. `renew.py` lists and runs them."""
