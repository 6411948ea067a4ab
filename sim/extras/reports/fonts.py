"""The two typefaces that every HTML page embeds.

The files in `data/` are subsets, with English characters only, of Newsreader and Libre Franklin. They are under the SIL
Open Font License (`data/OFL.txt`), which requires the copyright notices and the licence to accompany each copy.
"""

from __future__ import annotations

from base64 import b64encode
from importlib.resources import files

from markupsafe import Markup

from sim.extras.reports.templating import REPORT_PACKAGE

_FONTS = (
    ("Newsreader", "400 600", "serif", "github.com/productiontype/Newsreader"),
    ("Libre Franklin", "400 700", "sans", "github.com/googlefonts/Libre-Franklin"),
)
"""Family, range of weights, file name and source of each font."""


def build_font_css() -> Markup:
    """Build the `@font-face` rules that embed the fonts, each with its copyright and licence notice."""
    rules = []
    for family, weights, name, source in _FONTS:
        font_file = files(REPORT_PACKAGE).joinpath("data", f"{name}.woff2")
        encoded = b64encode(font_file.read_bytes()).decode()
        rules.append(
            f"/* Copyright 2020 The {family} Project Authors ({source}). "
            "SIL Open Font License 1.1 (openfontlicense.org). */\n"
            f'@font-face {{ font-family: "{family}"; font-weight: {weights}; '
            f'src: url(data:font/woff2;base64,{encoded}) format("woff2"); }}\n'
        )
    return Markup("".join(rules))
