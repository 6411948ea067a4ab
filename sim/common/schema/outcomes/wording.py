"""`Wording`, the names that screens, figures and exports give to a built-in outcome."""

from __future__ import annotations

from typing import NamedTuple


class Caption(NamedTuple):
    """The label of a row with its unit, the decimals of its numbers, and its scope if that is not the table's."""

    label: str
    decimals: int
    scope: str = ""


class Directions(NamedTuple):
    """The words for a rise and for a fall."""

    rise: str
    fall: str


class Wording(NamedTuple):
    """The short names of an outcome. Where one is missing, a screen uses the outcome's label.

    A text may name `{hub}` and `{challenger}`. Wrap it in `translatable` if the page shows it within a sentence.

    Attributes:
        short_label: The label of the region's value, without its year.
        short_unit: The unit beside a short name, unless the name implies it or the value is in per cent.
        total_of: For a total over the years, its unit without the period.
        summary_decimals: The decimals of the region's value in comparisons, rankings and sweeps.
        says_mean: Whether the short label says that the value is a mean, so that its period need not.
        conquest_label: The label of one `{country}`'s conquest, without its year.
        gain_label: The label of a change, if only changes have a meaning and the level has none.
        noun: What is counted, in the plural.
        event: What is true of a country in the runs that count, as a predicate.
        directions: A change in the region's value.
        country_directions: A change in one `{country}`'s value.
        clauses: A change between two `{levels}` up to a `{year}`, as a clause.
        subject: The region's value in a `{year}`, as the subject of a headline.
        country_subject: The same for one country, whose possessive is `{owner}`.
        split_title: The region's value in a `{year}`, as the title of an effect that is split by cause.
        country_split_title: The same for one country, whose possessive is `{owner}`.
        series_label: The label of a line over time, which names the powers by their roles.
        column_heading: The two lines above a column of the countries' values.
        country_row: The row in the table of a country's options.
        hub_row: The row in the table of the hub's options.
        answer_row: The row in `sim.answer`. Scripts select rows by its label.
        report_label: The row of a country in a report, which covers the years `{first}` to `{last}`.
        other_labels: Further labels that a user can type in place of the name.
    """

    short_label: str = ""
    short_unit: str = ""
    total_of: str = ""
    summary_decimals: int | None = None
    says_mean: bool = False
    conquest_label: str = ""
    gain_label: str = ""
    noun: str = ""
    event: str = ""
    directions: Directions | None = None
    country_directions: Directions | None = None
    clauses: Directions | None = None
    subject: str = ""
    country_subject: str = ""
    split_title: str = ""
    country_split_title: str = ""
    series_label: str = ""
    column_heading: tuple[str, str] = ("", "")
    country_row: Caption | None = None
    hub_row: Caption | None = None
    answer_row: Caption | None = None
    report_label: str = ""
    other_labels: tuple[str, ...] = ()


NO_WORDING = Wording()
"""That of a user's own outcome, and of one that no screen has a row for."""
