"""Draw a case for every option of every built-in policy, and check relations between its runs.

No relation needs an expected value. Each compares scenarios that share their random numbers:

- `continuity.py`: a tiny change of a policy has a tiny effect.
- `equivalents.py`: two ways of writing one thing give the same runs.
- `directions.py`: more of a policy moves the results that `effects.py` declares in the declared direction.

`options.py` reads the options from the policies' schemas, so a new type or field is tested without being listed.
`drawing.py` draws the cases, and `runner.py` checks them.

The test of pairs shares this code. `pairs.py` finds the effects that change their sign beside another policy of
`paired_policies.py`, and `known_reversals.py` gives the reason for each.
"""
