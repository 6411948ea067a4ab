"""Let the pickles of versions 0.7.0 and 0.8.0 find the classes whose modules have moved since.

A pickle names its outer class first, so the module of that class registers the former names of its parts.
"""

from __future__ import annotations

import sys
from collections.abc import Mapping


def register_former_modules(classes: Mapping[str, type]) -> None:
    """Make each former name of a module stand for the module that now defines one of its classes."""
    for former_name, moved_class in classes.items():
        sys.modules.setdefault(former_name, sys.modules[moved_class.__module__])
