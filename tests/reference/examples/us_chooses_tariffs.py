"""Each year the US gives each country the tariff that best trades revenue against that country's loyalty."""

from dataclasses import replace

from ..adapter import load_model
from ..model.hub import Hub

TARIFFS = (0, 5, 10, 20, 40)  # percentage points above the base year


class Mercantilist(Hub):
    def step(self):
        super().step()
        for country in self.model.countries:
            best = max(TARIFFS, key=lambda tariff: self.payoff(country, tariff))
            country.policy = replace(country.policy, tariff=best)

    def payoff(self, country, tariff):
        """Return the revenue less the allied forces that distrust puts at risk, in billion dollars a year."""
        gdp = country.params.gdp * country.economy.size
        imports = gdp * country.trade.exports_hub / 100 * country.trade.hub_access(tariff)
        allied_forces = country.defence.forces * max(country.cooperation.alignment, 0)
        return imports * tariff / 100 - allied_forces * self.model.coef.tariff_trust * tariff / 10


if __name__ == "__main__":
    model = load_model("status_quo", hub=Mercantilist)
    model.run_model()
    print({country.code: country.policy.tariff for country in model.countries})
