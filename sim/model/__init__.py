"""The model. Read `phases` (the year), `utility` (what a country wants) and `choice` (how it decides)."""

import sim.common.utils.model_fingerprint  # noqa: F401  # it must describe these files as they are now, before any edit
