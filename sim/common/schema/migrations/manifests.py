"""Upgrade a manifest that has been converted to the current format and validated."""

from __future__ import annotations

from sim.common.schema.manifest import OWN_EVIDENCE, Manifest
from sim.common.schema.migrations.own_names import rename_in_manifest

_LAST_MODEL_COUNTING_CONQUERED = 5
"""Up to this version of the model, every outcome counted conquered countries."""

_FIRST_MODEL_WITH_KNOWN_DRAWS = 10
"""From this version of the model, a seed gives the draws that it gives today."""

_FIRST_MODEL_WITH_COMPLETE_GAINS = 17
"""From this version of the model, a country's utility has the cost of wars and of defeat."""

_FIRST_MODEL_WITH_OWN_SIDES = 18
"""From this version of the model, a member of a pact without the hub keeps its own side."""


def upgrade_manifest(manifest: Manifest) -> Manifest:
    """Return a stored manifest with today's names, and with the facts that follow from the version of its model."""
    manifest = rename_in_manifest(manifest)
    law = manifest.options.get("model_version", manifest.law)  # an explanation could use the rules of an earlier model
    is_hubless = any(map(manifest.has_hubless_pact, manifest.scenarios))
    is_hubless |= any(path.endswith(".led") for path in manifest.options.get("dimensions", ()))
    known = {
        "counts_conquered": manifest.law <= _LAST_MODEL_COUNTING_CONQUERED,
        "has_known_draws": law >= _FIRST_MODEL_WITH_KNOWN_DRAWS,
        "has_complete_gains": law >= _FIRST_MODEL_WITH_COMPLETE_GAINS,
        "lacks_sides_of_members": is_hubless and law < _FIRST_MODEL_WITH_OWN_SIDES,
    }
    modes = {  # they once named the folder of the user's evidence
        mode: [OWN_EVIDENCE if path.startswith("the evidence in ") else path for path in paths]
        for mode, paths in manifest.modes.items()
    }
    facts = manifest.facts.model_copy(update=known)
    return manifest.model_copy(update={"law": law, "modes": modes, "facts": facts})
