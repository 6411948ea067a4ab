"""Parse YAML into nodes that know their file, line and column."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import Any, NoReturn

import yaml
from yaml.reader import ReaderError

from sim.common.parsing import pasted_text
from sim.common.parsing.files import decode_text, display_path, read_bytes
from sim.common.parsing.yaml_errors import describe_control_character, describe_yaml_syntax_error
from sim.common.parsing.yaml_scalars import parse_yaml_scalar
from sim.common.parsing.yaml_tree import YamlNode
from sim.errors import InputError, InputProblem, KeyPath, SourceLocation, format_key_path

MAX_NODES = 200_000
"""The largest number of nodes in a file, after aliases are expanded."""

MAX_DEPTH = 40
"""The limit on nesting. The built-in files need eight levels."""

LOADERS: tuple[type[Any], ...] = (yaml.CSafeLoader, yaml.SafeLoader) if yaml.__with_libyaml__ else (yaml.SafeLoader,)
"""The available parsers, fastest first. The one in C is about ten times faster."""


def read_yaml(path: Path, problems: list[InputProblem] | None = None) -> YamlNode:
    """Read a YAML file. See `parse_yaml` for the handling of errors."""
    file = display_path(path)
    text = decode_text(read_bytes(path, file), file)
    return parse_yaml(text, file, problems)


def parse_yaml(text: str, file: str, problems: list[InputProblem] | None = None, loader: type = LOADERS[0]) -> YamlNode:
    """Parse a YAML document.

    Zero-width characters outside quotes are ignored, and no-break spaces outside text count as spaces.

    Args:
        text: The document.
        file: Its name, for locations.
        problems: If given, recoverable errors such as duplicate keys are added to this list instead of being raised.
        loader: One of `LOADERS`.

    Raises:
        InputError: The document is not valid.
    """
    try:
        root, recoverable = _parse_yaml_with_invisible_chars(text, file, loader)
    except ReaderError as error:
        raise InputError([describe_control_character(text, file, int(error.position))]) from None
    except UnicodeEncodeError:  # a lone surrogate, which stands for a byte that was not UTF-8 on the command line
        raise InputError.at(file, "is not valid UTF-8 text") from None
    except yaml.MarkedYAMLError as error:
        raise InputError(
            [describe_yaml_syntax_error(pasted_text.normalize_invisible_characters(text), file, error)]
        ) from None
    if problems is not None:
        problems.extend(recoverable)
    elif recoverable:
        raise InputError(recoverable)
    return root


# A page loads the same few scenario files for every request. Nodes are immutable, so callers can share them.
@lru_cache(maxsize=8)
def _parse_yaml_with_invisible_chars(text: str, file: str, loader: type[Any]) -> tuple[YamlNode, list[InputProblem]]:
    """Parse a text with invisible characters normalized or, if it is valid only as written, as written."""

    def parse(source: str) -> tuple[YamlNode, list[InputProblem]]:
        builder = _YamlNodeBuilder(loader(source), file)
        return builder.build_document(), builder.problems

    normalized = pasted_text.normalize_invisible_characters(text)
    if normalized == text:
        return parse(text)
    try:
        parse(normalized)  # checks the limits on size and depth before the text is scanned
        return parse(pasted_text.normalize_spaces_in_yaml_syntax(text, loader))
    except yaml.MarkedYAMLError:
        # A text such as "Note: this" needs no quotes if its space is a no-break space.
        with suppress(yaml.MarkedYAMLError):
            root, problems = parse(text)
            if root.children is not None and not _has_invisible_character_in_key(root):
                return root, problems
        raise


def _has_invisible_character_in_key(node: YamlNode) -> bool:
    for key, child in (node.children or {}).items():
        if pasted_text.normalize_invisible_characters(str(key)) != str(key) or _has_invisible_character_in_key(child):
            return True
    return False


class _YamlNodeBuilder:
    """Builds nodes from the events of a PyYAML parser, enforcing `MAX_NODES` and `MAX_DEPTH`.

    Attributes:
        problems: The recoverable errors found so far. Other errors are raised.
    """

    def __init__(self, parser: Any, file: str) -> None:
        self.problems: list[InputProblem] = []
        self._next_event = parser.get_event
        self._file = file
        self._anchors: dict[str, YamlNode | SourceLocation] = {}  # only the location until the node is complete
        self._node_count = 0

    def build_document(self) -> YamlNode:
        """Return the root node of the only document in the stream."""
        self._next_event()  # start of the stream
        if type(self._next_event()) is yaml.StreamEndEvent:
            self._fail(SourceLocation(self._file), "is empty")
        root = self._build_node(self._next_event(), ())
        self._next_event()  # end of the document
        event = self._next_event()
        if type(event) is not yaml.StreamEndEvent:
            self._fail(self._locate(event), "a second YAML document begins here; a file may contain only one")
        return root

    def _build_node(self, event: Any, path: KeyPath, key_location: SourceLocation | None = None) -> YamlNode:
        """Build the node that begins with an event. `key_location` is None for the root and for items of a list."""
        location = self._locate(event)
        event_type = type(event)
        if event_type is yaml.AliasEvent:
            target = self._resolve_alias(event.anchor, location, len(path))
            return replace(target, key_location=key_location or target.value_location)

        if event.anchor in self._anchors:
            self._fail(location, "the same anchor is defined twice")
        if event.anchor:
            self._anchors[event.anchor] = location
        if event.tag is not None and (event.tag != "!" or event_type is not yaml.ScalarEvent):
            self._report(location, path, f"the tag {event.tag} is not allowed; text that begins with '!' needs quotes")

        key_location = key_location or location
        if event_type is yaml.ScalarEvent:
            self._count_node(location, len(path))
            value = self._read_scalar(event, location, path)
            node = YamlNode(value, None, False, key_location, location, text=event.value if event.implicit[0] else "")
        else:
            self._count_node(location, len(path) + 1)
            is_list = event_type is yaml.SequenceStartEvent
            children = self._build_list(path) if is_list else self._build_mapping(path)
            node = YamlNode(None, children, is_list, key_location, location)
        if event.anchor:
            self._anchors[event.anchor] = node
        return node

    def _build_list(self, path: KeyPath) -> dict[str | int, YamlNode]:
        items: dict[str | int, YamlNode] = {}
        while type(event := self._next_event()) is not yaml.SequenceEndEvent:
            index = len(items)
            items[index] = self._build_node(event, (*path, index))
        return items

    def _build_mapping(self, path: KeyPath) -> dict[str | int, YamlNode]:
        children: dict[str | int, YamlNode] = {}
        while type(event := self._next_event()) is not yaml.MappingEndEvent:
            location = self._locate(event)
            key = getattr(event, "value", "")  # only a scalar event has a value
            if not key:
                self._report(location, path, "a key must be a word")
                self._build_node(event, (*path, ""))  # consume the events of the key
            elif key in children:
                first_line = children[key].key_location.line
                self._report(location, (*path, key), f"duplicate key, first defined in line {first_line}")
            value = self._build_node(self._next_event(), (*path, key), location)
            if key:
                children.setdefault(key, value)
        return children

    def _read_scalar(self, event: Any, location: SourceLocation, path: KeyPath) -> Any:
        if event.tag == "!":  # YAML would drop it, but people mean "not"
            return f"! {event.value}"
        is_unquoted = event.implicit[0]
        if not is_unquoted:
            return event.value
        try:
            return parse_yaml_scalar(event.value)
        except ValueError as error:
            self._report(location, path, str(error))
            return None

    def _resolve_alias(self, anchor: str, location: SourceLocation, depth: int) -> YamlNode:
        """Return the node that an alias refers to, counting its descendants against the limits."""
        target = self._anchors.get(anchor)
        if target is None:
            advice = "text that begins with '*' needs quotes"
            self._fail(location, f"not valid YAML: no anchor is called {anchor!r}; {advice}")
        if isinstance(target, SourceLocation):
            self._fail(target, "an alias contains itself")
        pending = [(target, depth)]
        while pending:
            node, node_depth = pending.pop()
            self._count_node(location, node_depth if node.children is None else node_depth + 1)
            pending += [(child, node_depth + 1) for child in node.child_nodes()]
        return target

    def _count_node(self, location: SourceLocation, depth: int) -> None:
        self._node_count += 1
        if self._node_count > MAX_NODES:
            self._fail(location, f"has more than {MAX_NODES} entries once aliases are expanded")
        if depth >= MAX_DEPTH:
            self._fail(location, f"nested more than {MAX_DEPTH} levels deep")

    def _locate(self, event: Any) -> SourceLocation:
        return SourceLocation(self._file, event.start_mark.line + 1, event.start_mark.column + 1)

    def _report(self, location: SourceLocation, path: KeyPath, message: str) -> None:
        self.problems.append(InputProblem(location, format_key_path(path), message))

    def _fail(self, location: SourceLocation, message: str) -> NoReturn:
        raise InputError([InputProblem(location, "", message)])
