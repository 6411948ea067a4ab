"""Read a study by its folder."""

from sim.common.storage.studies import open_study
from sim.studies.analysis.loader import analyse_stored_worlds


def load_and_analyse_study(folder):
    """Return a study's results, with the analysis tables computed from its stored runs."""
    return analyse_stored_worlds(open_study(folder))
