"""The agent: a country that learns how far to trust the US, sees its situation, weighs each posture and chooses one.

`sim.PactModel` runs these lines, and so does `super()` in a subclass. For speed, commands and studies run the same
rules as arrays (`sim/model/`), so an edit here does not change them. A test holds both forms equal. To change a rule
in a study, write a subclass (`sim/docs/rules.md`). To change a coefficient, set it, as in `--set tariff_trust=0.5`.

The hub is the US, and the challenger is China. A country holds one posture: it sides with the challenger, hedges, or
is the hub's partner, its ally or a member of a pact. Its alignment combines that posture with its cooperation.

Countries move at the same time, so all of them finish one stage of a year before the next stage begins:

    update_trust        after economies have grown and elections have been held
    see, weigh          after defence spending and trade have adapted; again when ties or a pact are on offer
    adjust_cooperation  before the year's crises
    choose              at the end of the year

Each stage returns its decision, and the model applies it. `sim/model/phases.py` has the whole year.
"""

import numpy as np

from sim.agents import situation
from sim.agents.country_attributes import CountryAttributes
from sim.agents.situation import ChosenPosture, LogOdds, Probability, Utility, UtilityByPosture
from sim.agents.stages import stage
from sim.model import utility
from sim.model.equations import Conditions
from sim.model.mechanisms.trust import TrustSignals
from sim.model.numerics import expit, rate_to_probability, sum_in_order


class Country(CountryAttributes):
    """A country, as a Mesa agent. To test another theory, subclass it and override one of its methods.

    Mark your `update_trust` with `@sim.stage`. Add a `step` method to act before the first stage of a year.
    A method that uses `np.where` instead of `if` is faster in a study, which then calls it for many runs at once.

    Attributes:
        name: its three-letter code.
        posture: its current posture, which equals both a name and an index into `postures`.
        alignment: where it stood at the end of the last year, from -1 (China) to 1 (the US).
        trust_in_us: its `trust` in the base year. Like `trade_dependence` and `median_age`, it can be assigned.
        utility: the utility of every posture, as `weigh` last found it; shape (postures, runs).
        recorded: its row of the table `countries` for the last year.
        records: the attributes that a subclass adds to that table, with a description of each.
    """

    @stage
    def update_trust(self, signals: TrustSignals) -> Probability:
        """Return this year's `trust`: how likely the country thinks it is that the US would keep its promise.

        Args:
            signals: how the conduct of the US has changed since the base year.
        """
        coef = situation.get_coefficients(self)

        # The hub's conduct justifies a level of trust, in log odds.
        commitment = coef.faith * (signals.troops + signals.forces + signals.administration)
        tariffs = coef.tariff_trust * signals.tariff / 10  # the coefficient is per 10 points of tariff
        failed_promises = coef.lesson * signals.desertion
        conduct = commitment + signals.reliability_log_odds - tariffs - failed_promises
        target = signals.prior_log_odds + conduct

        # Trust moves part of the way there. It falls quickly and recovers slowly.
        current = situation.get_trust_log_odds(self)
        rate = np.where(target < current, coef.trust_loss, coef.recovery)
        change = (target - current) * rate_to_probability(rate, self.model.dt)
        return expit(current + change + signals.policy_log_odds)

    def see(self) -> Conditions:
        """Return what the country faces: threats, forces, exports, demands and opinion at home.

        Its `trust` enters as `credibility`, its `trade_dependence` as `exports_challenger`, and its `median_age` as
        `effort_cost`. To give it a bias, return `super().see().replace(credibility=...)`.
        """
        return situation.get_conditions(self)

    def weigh(self, view: Conditions) -> UtilityByPosture:
        """Return the utility of every posture, in % of GDP a year. `sim/model/utility.py` has each term's equation.

        Args:
            view: the conditions that `see` returned.
        """
        inputs = situation.get_utility_inputs(self, view)

        # Trust: the hub's promise protects the country only as far as it believes it (`view.credibility`).
        security = utility.security_term(*inputs)
        yielding = utility.concession_cost_term(*inputs)  # the challenger spares its own side, but takes concessions

        # Trade dependence: defying the challenger costs a share of the exports to it (`view.exports_challenger`).
        trade = utility.challenger_trade_term(*inputs)
        market = utility.hub_market_term(*inputs)  # the hub's market rewards its side, but less so under tariffs

        # Ageing: allies must fight and arm, and arming costs an older country more (`view.effort_cost`).
        demands = utility.alliance_burden_term(*inputs)
        home = utility.domestic_politics_term(*inputs)  # the government and the public have their own leanings

        return situation.keep_utility(self, security + yielding + trade + market + demands + home)

    def choose(self) -> ChosenPosture:
        """Return the posture to take, by name or by index. Moves are rare, but likelier the more they gain.

        A subclass is also asked when a treaty or pact is on offer. The model then proposes to sign if `weigh` shows
        a gain (`sim/model/mechanisms/offers.py`).
        """
        options = situation.get_options(self)
        if options is None:  # there is nothing to draw, as during an offer
            return situation.get_proposal(self)
        coef = options.coefficients

        # A gain does not count if the country already passed it up in the base year, or if it may not last.
        value = options.utility - options.passed_up - options.too_new
        gain = value - options.select_current(value)

        # This is a logit choice in which staying has the odds 1. `heed` is the sensitivity to utility.
        log_odds = (options.moving_log_odds + coef.heed * gain) / coef.noise
        odds = self.model.dt * np.exp(log_odds.clip(-30, 30))  # the limits prevent overflow
        odds[~options.is_open] = 0
        odds[options.is_current] = 1
        return situation.draw_posture(self, odds / sum_in_order(odds))


def adjust_cooperation(country: Country, drift: LogOdds, gain: Utility) -> LogOdds:
    """Return a country's new drift: how much more it cooperates with the hub than is usual for its posture.

    This is how an ally moves away without leaving its treaty. A subclass changes it through `weigh`.

    Args:
        country: the country.
        drift: its drift so far.
        gain: how far the advantage of the hub's side over hedging has risen since the base year.
    """
    coef = situation.get_coefficients(country)
    target = coef.cooperation_response * gain
    return drift + (target - drift) * rate_to_probability(coef.adjustment, country.model.dt)
