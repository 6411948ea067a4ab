"""`Explanation`, the study of why an effect or a choice came about."""

from __future__ import annotations

from typing import TYPE_CHECKING

lazy import pandas as pd

from sim.api.display import (
    render_rich_as_html,
    render_split_as_html,
)
from sim.api.lookup import make_unknown_name_error
from sim.api.studies.base import Study
from sim.common.parsing.files import match_scenario_name
from sim.common.utils.keywords import check_method_keywords
from sim.errors import InputError
from sim.scenario.names.country_resolvers import build_study_resolver
lazy from sim.output.explain.choices import (
    compute_mean_posture_probabilities,
    compute_mean_utility_terms,
    describe_posture_choice,
    list_explained_choices,
    select_rows_of_explained_choice,
)
lazy from sim.output.explain.drift import label_drift_cause, read_drift_causes
lazy from sim.output.explain.effect_parts import EffectPage

if TYPE_CHECKING:
    from sim.output.explain.choices import ChoiceKey


@check_method_keywords
class Explanation(Study):
    """A breakdown of a country's choice in one year: utility terms, choice probabilities, counterfactuals and drift.

    Use `sim.explain` to create one. Utilities are in per cent of GDP a year.

    Example:
        >>> import sim
        >>> sim.explain("asian_nato", "Japan", 2030, against="status_quo", replicates=5)
        <sim.Explanation explain of asian_nato, status_quo: 5 runs, seed 2026>
    """

    @property
    def figures(self) -> tuple[str, ...]:
        """Names of the figures that this explanation has."""
        names = [name for name in super().figures if name != "why" and "terms" in self.tables]
        return (*names, "why") if "effect_parts" in self.tables else tuple(names)

    def answer(self, scenario: str | None = None, country: str | None = None) -> list[str]:
        """Describe which posture the country takes, how firmly, and whether it would sign a pact on offer.

        If the study splits an effect, the last sentence gives that effect and its cause.

        Args:
            scenario: Scenario name. By default, the first.
            country: A country, if the study explains several. By default, the first.

        Example:
            >>> import sim
            >>> sim.explain("status_quo", "JPN", 2030, replicates=5).answer()[0].startswith("Japan: US ally in ")
            True
        """
        finding = []
        if "effect_parts" in self.tables and scenario is None and country is None:
            finding = [f"{EffectPage(self.material).state_finding()}."]
            if "terms" not in self.tables:
                return finding
        return [*describe_posture_choice(self.material, self._find_choice(scenario, country)), *finding]

    def terms(self, scenario: str | None = None, country: str | None = None) -> pd.DataFrame:
        """Return the utility terms of each posture that is available to the country.

        Args:
            scenario: Scenario name. By default, the first.
            country: A country, if the study explains several. By default, the first.

        Returns:
            One row per term and one column per posture, in posture order. The values are means across runs, in per
            cent of GDP a year.

        Example:
            >>> import sim
            >>> terms = sim.explain("asian_nato", "JPN", 2030, replicates=5).terms()
            >>> list(terms.columns)
            ['accommodate', 'hedge', 'network', 'ally', 'pact']
            >>> terms.loc["yielding"].idxmin()
            'accommodate'
        """
        choice = self._find_choice(scenario, country)
        scenario_name, _, _ = choice
        frame = compute_mean_utility_terms(self.material, choice)
        frame.index.name = None
        frame.columns.name = None
        frame.attrs = {"scenario": scenario_name, "unit": "% of GDP a year"}
        return frame

    def chances(self, scenario: str | None = None, country: str | None = None) -> pd.Series[float]:
        """Return the mean probability of each posture across runs. An unavailable posture counts as zero.

        Args:
            scenario: Scenario name. By default, the first.
            country: A country, if the study explains several. By default, the first.

        Example:
            >>> import sim
            >>> round(float(sim.explain("asian_nato", "JPN", 2030, replicates=5).chances().sum()), 6)
            1.0
        """
        probabilities = compute_mean_posture_probabilities(self.material, self._find_choice(scenario, country))
        return pd.Series(probabilities, name="probability")

    def flips(self, scenario: str | None = None, country: str | None = None) -> pd.DataFrame:
        """Return the effect of each intervention on the country's choice, tested one at a time in the same runs.

        Args:
            scenario: Scenario name. By default, the first.
            country: A country, if the study explains several. By default, the first.

        Returns:
            One row per intervention, indexed by its short name. `level_a` and `level_b` are the shares of runs,
            without and with the intervention, in which the country signs the pact on offer or, if there is none, takes
            the posture that the intervention most often leads to. Further columns hold a description, the difference
            with its 90% confidence interval, and the options that reproduce the intervention (`sets`).

        Example:
            >>> import sim
            >>> sim.explain("asian_nato", "JPN", 2030, replicates=5).flips().loc["limit", "sets"]
            '--set JPN.duty_ceiling=0'
        """
        frame = select_rows_of_explained_choice(self.material, "flips", self._find_choice(scenario, country))
        return frame.set_index("knob").drop(columns=["scenario", "country", "year"])

    def drift(self, scenario: str | None = None, country: str | None = None) -> pd.DataFrame:
        """Split the country's drift, which is its alignment minus its posture's side, into causes.

        The table `drift` has the same parts for each run, and `drift_indicators` has trust, trade and age.

        Args:
            scenario: Scenario name. By default, the first.
            country: A country, if the study explains several. By default, the first.

        Returns:
            One row per cause and a last row, `total`. The columns are a description (`meaning`), the `mean` across
            runs, and the 5th and 95th percentiles (`low`, `high`). Positive values are towards the US.

        Raises:
            InputError: The study did not record the drift.

        Example:
            >>> import sim
            >>> sim.explain("us_retreat", "JPN", 2030, replicates=5).drift().loc["trust", "meaning"]
            'trust in the US'
        """
        rows = read_drift_causes(self.material, self._find_choice(scenario, country))
        if not rows:
            raise InputError.at("drift", "the study did not record the drift; explain it again")
        frame = pd.DataFrame(list(rows.values())).set_index("cause")[["mean", "low", "high"]]
        frame.insert(0, "meaning", [label_drift_cause(self.material, cause) for cause in rows])
        return frame

    def _find_choice(self, scenario: str | None, country: str | None) -> ChoiceKey:
        """Return the scenario, country and year of an explained choice, defaulting to the first of each."""
        scenario = self.scenarios[0] if scenario is None else match_scenario_name(scenario, self.scenarios)
        if scenario not in self.scenarios:
            raise make_unknown_name_error("scenario", scenario, self.scenarios)
        choices = [choice for choice in list_explained_choices(self.material) if choice[0] == scenario]
        if not choices:
            raise InputError.at("study", "splits a saved comparison and explains no choice; see table('effect_parts')")
        if country is None:
            return choices[0]
        codes = [code for _, code, _ in choices]
        code = build_study_resolver(self.manifest).resolve_country(country, "country")
        if code not in codes:
            raise InputError.at("country", f"the study does not explain '{country}'; it explains {', '.join(codes)}")
        return choices[codes.index(code)]

    def _repr_html_(self) -> str:
        if "effect_parts" in self.tables:
            return render_split_as_html(self._answer)
        return render_rich_as_html(self._build_view())
