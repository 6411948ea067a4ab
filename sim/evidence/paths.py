"""Find the evidence folder and other data that is shipped with the package."""

from __future__ import annotations

from pathlib import Path

from sim.errors import InputError

EDITIONS_FOLDER = "editions"
"""The subfolder of the evidence that has a folder for each past year."""

PROJECTIONS_FILE = "projections.yaml"

_PACKAGE = Path(__file__).resolve().parent.parent


def find_repository_root() -> Path | None:
    """Return the root of the repository if the package is run from a checkout, otherwise None."""
    root = _PACKAGE.parent
    if (root / "pyproject.toml").is_file() and (root / "seeds").is_dir():
        return root
    return None


def get_package_data_dir(name: str) -> Path:
    """Return the path of a data folder inside the installed package."""
    return _PACKAGE / "_data" / name


def get_manual_page(name: str) -> Path:
    """Return the path of a page of the manual, which is installed with the package."""
    return _PACKAGE / "docs" / name


def find_evidence_folder(explicit: Path | None = None) -> Path:
    """Return the evidence folder: the given one, else that of the checkout, else the installed copy.

    Raises:
        InputError: The folder does not exist or does not contain evidence.
    """
    checkout = find_repository_root()
    builtin = checkout / "seeds" if checkout else get_package_data_dir("seeds")
    root = explicit or builtin
    if not root.is_dir():
        raise InputError.at(root, "there is no such folder")
    if not (root / "units.yaml").is_file():
        raise InputError.at(root, "contains no evidence (units.yaml is missing)")
    return root
