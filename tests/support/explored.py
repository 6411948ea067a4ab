"""Decode the data that is embedded in an explorer page, independently of `scripts/data.js`."""

from __future__ import annotations

import base64
import json
import math
import re
import zlib
from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray


class ExplorerPageData(NamedTuple):
    """The content of an explorer page.

    Attributes:
        data: The JSON part, with all messages rendered in English.
        belief_levels: Shape (beliefs, worlds).
        postures: Shape (scenarios, countries, worlds, years).
        severities: Shape (scenarios, flashpoints, worlds, years).
    """

    data: dict[str, Any]
    belief_levels: NDArray[np.uint8]
    postures: NDArray[np.uint8]
    severities: NDArray[np.uint8]


def decode_base85_block(html: str, element_id: str) -> bytes:
    """Decode a block of base 85 in a page."""
    (text,) = re.findall(rf'<script type="text/plain" id="{element_id}">([^<]*)</script>', html)
    alphabet = [code for code in range(40, 127) if chr(code) not in "<>"]
    to_ascii85 = {code: chr(33 + digit) for digit, code in enumerate(alphabet)}
    return base64.a85decode(text.translate(to_ascii85))


def decode_script(html: str) -> str:
    """Decompress the script of a page."""
    return zlib.decompress(decode_base85_block(html, "script")).decode()


def _render_message(value: dict[str, Any]) -> Any:
    """Render a JSON object in English if it is a message whose arguments are already rendered."""
    if "template" not in value:
        return value
    text = value["template"].format(**value.get("args", {}))
    return text[:1].upper() + text[1:] if value.get("capital") else text


def _decode_views(data: Mapping[str, Any]) -> dict[str, Any]:
    """Rebuild the views from their columns."""
    columns = data["views"]
    views = {}
    for index, key in enumerate(columns["keys"]):
        view = {"count": columns["count"][index]}
        view["cells"] = [column[index] for column in columns["cells"]]
        view["say"] = [summaries and _decode_summary(summaries, index) for summaries in columns["say"]]
        if "why" in columns:
            shape = (-1, len(data["countries"]), len(columns["keys"]), len(data["scenarios"]))
            by_scenario = np.array(columns["why"]).reshape(shape)[:, :, index].T.tolist()
            view["why"] = [list(map(_decode_reason, by_country)) for by_country in by_scenario]
        views[key] = view
    return views


def _decode_summary(columns: Mapping[str, Any], view: int) -> dict[str, Any]:
    summary = {field: columns[field][view] for field in ("lines", "number", "colours")}
    return {**summary, "cells": [[cell[view] for cell in row if cell[view] is not None] for row in columns["cells"]]}


def _decode_reason(row: list[int]) -> list[Any] | None:
    posture, alternative, *hundredths = row
    if posture == alternative:
        return None
    return [posture, alternative, [value / 100 for value in hundredths]]


def decode_explorer_page(html: str) -> ExplorerPageData:
    """Decode the data of a page."""
    content = zlib.decompress(decode_base85_block(html, "data"))
    offset = 4 + int.from_bytes(content[:4], "little")
    data = json.loads(content[4:offset], object_hook=_render_message)
    data["views"] = _decode_views(data)

    scenario_count = len(data["scenarios"])
    shapes = [
        (len(data["beliefs"]), data["worlds"]),
        (scenario_count, len(data["countries"]), data["worlds"], len(data["years"])),
        (scenario_count, len(data["flashpoints"]), data["worlds"], len(data["years"])),
    ]
    arrays = []
    for shape in shapes:
        size = math.prod(shape)
        arrays.append(np.frombuffer(content[offset : offset + size], np.uint8).reshape(shape).copy())
        offset += size
    assert offset == len(content)

    belief_levels, postures, severities = arrays
    postures[1:] ^= postures[0]
    severities[1:] ^= severities[0]
    return ExplorerPageData(data, belief_levels, postures, severities)
