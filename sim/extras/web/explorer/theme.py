"""Fonts, colours and base styles that the explorer and the classroom pages share."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from markupsafe import Markup

from sim.common.schema.tables import CONQUERED
from sim.extras.reports.fonts import build_font_css
from sim.extras.reports.templating import EXPLORER_PACKAGE, read_template_asset
from sim.output.plotting.colours import posture_colour

_LIGHT_POSTURE_COLOURS: Mapping[str, str] = {"network": "#7cc4ee", "ally": "#1f74c4", "pact": "#1d0b45"}
"""The blues of the figures are too similar for dots of a few pixels, so pages spread them further in lightness."""

_DARK_POSTURE_COLOURS: Mapping[str, str] = {
    CONQUERED: "#c2405a",
    "accommodate": "#ffb13d",
    "hedge": "#8f8567",
    "network": "#2f6ba3",
    "ally": "#62b8fb",
    "pact": "#ffffff",
}
"""Colours of the postures in dark mode."""


def build_theme_css(posture_colours: Iterable[tuple[str, str]]) -> Markup:
    """Build the CSS with which every page starts: embedded fonts, colour variables and base styles.

    Args:
        posture_colours: The colour of each posture in light and in dark mode. Pages use them as `--posture-0`,
            `--posture-1` and so on.
    """
    variables = "".join(
        f"--light-{index}: {light}; --dark-{index}: {dark}; " for index, (light, dark) in enumerate(posture_colours)
    )
    return build_font_css() + Markup(f":root {{ {variables}}}\n") + read_template_asset(EXPLORER_PACKAGE, "base.css")


def posture_theme_colours(posture: str, side: float) -> tuple[str, str]:
    """Return a posture's colour in light mode and in dark mode."""
    light = _LIGHT_POSTURE_COLOURS.get(posture) or posture_colour(posture, side)
    return light, _DARK_POSTURE_COLOURS.get(posture, light)
