"""Write the pickles in this folder, and the values that they held, with the installed release of Pactsim."""

import json
import lzma
import pickle
from pathlib import Path

import sim

if __name__ == "__main__":
    folder = Path(__file__).parent

    study = sim.compare("status_quo", "tariffs_rise", replicates=4, until=2029, workers=1)
    difference = study.difference("trust")
    story = study.story()
    for name, value in (("difference", difference), ("story", story)):
        (folder / f"{name}.pickle.xz").write_bytes(lzma.compress(pickle.dumps(value)))

    expected = {
        "difference": float(difference),
        "line_of_story": next(line for line in repr(story).splitlines() if line.startswith("2027")),
    }
    (folder / "expected.json").write_text(json.dumps(expected, indent=2) + "\n", encoding="utf-8")
