"""Reset the registries that plugins fill, which otherwise last as long as the process."""

from __future__ import annotations

import pytest

from sim.policy.builtin import BUILTIN_TYPES, get_policy_type_name


def forget_plugins(monkeypatch: pytest.MonkeyPatch) -> None:
    """Leave only the built-in policy types and outcomes. Undoing `monkeypatch` restores the earlier state."""
    builtin_types = {get_policy_type_name(policy_class): policy_class for policy_class in BUILTIN_TYPES}
    monkeypatch.setattr("sim.policy.builtin._REGISTRY", builtin_types)
    monkeypatch.setattr("sim.policy.plugins._loaded", {})
    monkeypatch.setattr("sim.common.schema.outcomes.catalogue._CUSTOM_OUTCOMES", {})
