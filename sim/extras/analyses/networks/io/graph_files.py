"""Convert graph files (GML, GraphML, GEXF, Pajek) to tables of nodes or edges."""

from __future__ import annotations

import io
import re
from pathlib import Path
from typing import Any

lazy import networkx as nx

from sim.common.parsing.files import decode_text, display_path, read_bytes
from sim.common.parsing.table_formats import MAX_TABLE_BYTES
from sim.common.parsing.table_layout import TableRow
from sim.errors import InputError, InputProblem, SourceLocation

GRAPH_FORMATS = {".gml": "GML", ".graphml": "GRAPHML", ".gexf": "GEXF", ".net": "Pajek", ".paj": "Pajek"}
"""The name of each supported graph format, by file suffix."""


def read_graph_file_as_rows(path: Path, *, nodes: bool) -> list[TableRow]:
    """Read the nodes or the edges of a graph file as table rows, starting with the header.

    Nodes are named in the column `actor`, and the ends of edges in `a` and `b`. All line numbers are 0.
    """
    graph = _parse_graph_file(path)
    labels = _get_node_labels(graph)
    if nodes:
        records = [{**data, "actor": labels[node]} for node, data in graph.nodes(data=True)]
    else:
        records = [{**data, "a": labels[a], "b": labels[b]} for a, b, data in graph.edges(data=True)]

    columns = list(dict.fromkeys(column for record in records for column in record))
    rows: list[TableRow] = [(0, columns)]
    for record in records:
        cells = [str(record.get(column, "")) for column in columns]
        rows.append((0, cells))
    return rows


def _parse_graph_file(path: Path) -> Any:
    """Parse a graph file with networkx, choosing the format by the suffix."""
    file = display_path(path)
    suffix = path.suffix.lower()
    content = read_bytes(path, file, MAX_TABLE_BYTES)
    try:
        if suffix == ".gml":
            # GML is ASCII with character references, and networkx reads nothing else. Many programs write UTF-8.
            gml = decode_text(content, file).encode("ascii", errors="xmlcharrefreplace")
            return nx.read_gml(io.BytesIO(_declare_gml_multigraph(gml)), label=None)
        if suffix == ".graphml":
            return nx.read_graphml(io.BytesIO(content))
        if suffix == ".gexf":
            return nx.read_gexf(io.BytesIO(content))
        return nx.parse_pajek(decode_text(content, file))
    except (nx.NetworkXException, SyntaxError, ValueError, LookupError, TypeError) as error:
        message = f"cannot be read as {GRAPH_FORMATS[suffix]}: {error}"
        raise InputError([InputProblem(SourceLocation(file), "", message)]) from None


def _get_node_labels(graph: Any) -> dict[Any, str]:
    """Return the label of each node, or its identifier if the labels are not unique."""
    labels = {node: str(data.get("label", data.get("name", node))) for node, data in graph.nodes(data=True)}
    if len(set(labels.values())) < len(labels):
        return {node: str(node) for node in labels}
    return labels


def _declare_gml_multigraph(content: bytes) -> bytes:
    """Declare a GML graph as a multigraph, because many files repeat edges without declaring it."""
    if re.search(rb"\bmultigraph\b", content):
        return content
    return re.sub(rb"\bgraph\s*\[", b"graph [\n multigraph 1", content, count=1)
