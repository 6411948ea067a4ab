"""Another trust equation: trust follows that of the three nearest countries, and tariffs lower it."""

from statistics import fmean

from ..adapter import load_model
from ..model.country import Country
from ..model.maths import expit, logit


class Impressionable(Country):
    def begin_year(self):
        super().begin_year()
        self.last_trust = expit(self.trust.own)

    def update_trust(self):
        super().update_trust()  # the reputation of the US still follows its conduct
        nearest = sorted(self.others, key=self.proximity_to, reverse=True)[:3]
        target = fmean(other.last_trust for other in nearest) * (1 - self.trade.tariff / 100)
        self.trust.own = logit(self.last_trust + 0.2 * (target - self.last_trust))  # crises still shift it afterwards


if __name__ == "__main__":
    for rule in (Country, Impressionable):
        model = load_model("tariffs_rise", country=rule)
        model.run_model()
        trust = model.datacollector.get_model_vars_dataframe()["mean_trust"].iloc[-1]
        print(f"{rule.__name__}: mean trust in 2045 is {trust:.2f}")
