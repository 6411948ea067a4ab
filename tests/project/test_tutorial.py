"""What the tutorial says about the results that it does not show is true."""

from __future__ import annotations

import re
from typing import Any

import manual
import pytest

import sim
from sim.common.parsing.yaml_reader import parse_yaml

pytestmark = pytest.mark.slow

SIZE: dict[str, Any] = {"replicates": 300, "until": 2035, "workers": 1}


def test_less_trade_with_china_helps_but_does_not_suffice() -> None:
    study = sim.compare("asian_nato", sets=["Australia.trade_dependence*=0.5"], **SIZE)
    pact = study.difference("pact")
    assert pact.low > 0
    assert pact.level_b < 0.5
    assert re.search(r"Australia \d+% defence costs Japan \d+% article 9", " ".join(str(study).split()))


def test_the_wider_invitation_about_doubles_the_chance() -> None:
    examples = manual.extract_examples(manual.read_page("sim/docs/tutorial.md"))
    (text,) = (example.text for example in examples if example.file_name == "my_offer.yaml")
    offer = parse_yaml(text, "my_offer.yaml").data
    variants = [{**offer, "name": "whole"}, {**offer, "name": "invitation", "policies": offer["policies"][:1]}]

    study = sim.compare("asian_nato", *variants, **SIZE)

    whole, invitation = study.difference("pact", "whole"), study.difference("pact", "invitation")
    assert 1.6 < whole.level_b / whole.level_a < 2.6
    assert invitation.value > 0.8 * whole.value
