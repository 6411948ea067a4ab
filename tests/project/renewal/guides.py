"""The figures in the prose of the guides and reference pages."""

from __future__ import annotations

PARTS = ()
