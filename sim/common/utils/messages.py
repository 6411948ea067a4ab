"""Translatable messages: English text that remembers the template it was made from.

As in gettext, the English template is the translation key. Python only renders English. The explorer page receives the
template and its arguments (see `encode_messages_for_translation`) and looks the template up in
`sim/extras/web/explorer/words.csv`.

To add or reword a message, write its template as one string literal, either in a `Message` call or in a table wrapped
in `translatable`, and give it a row in `words.csv`. A test checks that templates and rows agree. Prefer whole sentences
to fragments, because word order differs between languages.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cache
from string import Formatter
from typing import Any

lazy import yaml

from sim.common.utils.formatting import MINUS, attach_unit


class Message(str):
    """An English string that keeps its template and arguments, so that it can be translated.

    A message compares, prints and serialises like any other string. String operations such as `+`, slicing and
    f-strings return plain strings and lose the template; combine messages with the functions of this module instead.

    Attributes:
        template: English text with `{name}` placeholders and no format specifications.
        arguments: Text of each placeholder: a nested message, a name or a formatted number.
        capitalized: Whether the first letter is made upper case after the placeholders are filled.

    Example:
        >>> message = Message("{countries} would sign", countries="Japan")
        >>> message, message.template
        ('Japan would sign', '{countries} would sign')
    """

    template: str
    arguments: Mapping[str, str]
    capitalized: bool
    _highlight: str | None

    def __new__(cls, template: str, /, **arguments: str | int) -> Message:
        """Fill a template. Arguments that it does not use are ignored, as in `str.format`."""
        texts = {}
        for name in list_placeholders(template):
            value = arguments[name]
            texts[name] = value if isinstance(value, str) else str(value)
        return _build_message(template, texts, False, None)

    @property
    def highlight(self) -> str | None:
        """The part that a headline shows in bold: the message's own, or else the first found among its arguments."""
        if self._highlight is not None:
            return self._highlight
        for argument in self.arguments.values():
            if isinstance(argument, Message) and argument.highlight is not None:
                return argument.highlight
        return None

    def with_highlight(self, part: str) -> Message:
        """Return a copy in which `part`, a substring of the English text, is the number that the message is about."""
        return _build_message(self.template, self.arguments, self.capitalized, part)

    def __reduce__(self) -> tuple[Callable[..., Message], tuple[object, ...]]:
        """Pickle and copy the template and arguments, not only the text."""
        return _build_message, (self.template, self.arguments, self.capitalized, self._highlight)


def _build_message(template: str, arguments: Mapping[str, str], capitalized: bool, highlight: str | None) -> Message:
    """Render a message from all of its parts."""
    register_text_type_with_yaml(Message)
    text = template.format_map(arguments)
    if capitalized:
        text = text[:1].upper() + text[1:]
    message = str.__new__(Message, text)
    message.template = template
    message.arguments = arguments
    message.capitalized = capitalized
    message._highlight = highlight
    return message


@cache
def register_text_type_with_yaml(text_type: type[str]) -> None:
    """Make PyYAML write a subclass of `str` as a plain string. Call it on first use, to keep imports light."""
    for representer in (yaml.representer.SafeRepresenter, yaml.representer.Representer):
        representer.add_representer(text_type, lambda dumper, text: dumper.represent_str(str(text)))


@cache
def list_placeholders(template: str) -> tuple[str, ...]:
    """Return the names of a template's placeholders, in order."""
    return tuple(name for _, name, _, _ in Formatter().parse(template) if name)


def translatable[T](templates: T) -> T:
    """Mark a template, or a table of templates, as needing translation, and return it unchanged."""
    return templates


# --- Combining messages ----------------------------------------------------------------------------------------------

_CLAUSES = translatable("{first}; {second}")


def capitalize_first(text: str) -> str:
    """Make the first letter of a text upper case and leave the rest unchanged. A message stays a message."""
    if isinstance(text, Message):
        return _build_message(text.template, text.arguments, True, text._highlight)
    return text[:1].upper() + text[1:]


def join_number_and_unit(number: str, unit: str) -> str:
    """Append a unit as `attach_unit` does, as a message. A user's unit with braces is no template, and stays text."""
    if "{" in unit or "}" in unit:
        return attach_unit(number, unit)
    if number == "1" and unit in ("years", "points"):
        return Message("1 year" if unit == "years" else "1 point")
    if unit == "points a year" and number.lstrip(f"+{MINUS}") == "1":
        return Message("{number} point a year", number=number)
    return Message(attach_unit("{number}", unit), number=number)


def make_sentence(clause: str) -> str:
    """Turn a clause into a sentence, with a capital letter and a full stop."""
    if isinstance(clause, Message):
        return _build_message(f"{clause.template}.", clause.arguments, True, clause._highlight)
    return f"{capitalize_first(clause)}."


def join_commas(items: Sequence[str]) -> str:
    """Join items as `a, b, c`."""
    if len(items) < 2:
        return items[0] if items else ""
    return Message("{first}, {others}", first=items[0], others=join_commas(items[1:]))


def join_list(items: Sequence[str]) -> str:
    """Join items as `a, b and c`."""
    if len(items) < 2:
        return join_commas(items)
    return Message("{others} and {last}", others=join_commas(items[:-1]), last=items[-1])


def join_semicolons(clauses: Sequence[str]) -> str:
    """Join clauses as `a; b; c`."""
    if len(clauses) < 2:
        return join_commas(clauses)
    return Message(_CLAUSES, first=clauses[0], second=join_semicolons(clauses[1:]))


def join_sentences(sentences: Sequence[str]) -> str:
    """Join complete sentences into a paragraph."""
    if len(sentences) < 2:
        return join_commas(sentences)
    return Message("{first} {second}", first=sentences[0], second=join_sentences(sentences[1:]))


# --- Serialising messages --------------------------------------------------------------------------------------------


def encode_messages_for_translation(data: object) -> Any:
    """Return a copy of JSON-like data in which every message is replaced by the form that the page translates.

    That form is a dictionary with the keys `template`, `args` (strings or nested messages), `capital` and `highlight`.
    Keys that do not apply are left out.
    """
    return _map_messages(data, _encode_with_highlight)


def messages_to_plain_text(data: object) -> Any:
    """Return a copy of JSON-like data in which every message is replaced by its English text."""
    return _map_messages(data, str)


def _map_messages(data: object, convert: Callable[[Message], object]) -> Any:
    """Apply a function to every message in nested dictionaries, lists and tuples."""
    if isinstance(data, Message):
        return convert(data)
    if isinstance(data, dict):
        return {key: _map_messages(value, convert) for key, value in data.items()}
    if isinstance(data, list):
        # Most lists hold numbers, which are not worth a call each.
        return [item if type(item) is float else _map_messages(item, convert) for item in data]
    if isinstance(data, tuple):
        return tuple(_map_messages(item, convert) for item in data)
    return data


def _encode_with_highlight(message: Message) -> dict[str, Any]:
    """Encode an outermost message. Nested messages need no highlight of their own."""
    encoded = _encode_message(message)
    if message.highlight is not None:
        encoded["highlight"] = _map_messages(message.highlight, _encode_message)
    return encoded


def _encode_message(message: Message) -> dict[str, Any]:
    """Encode the template, arguments and capitalisation of a message."""
    encoded: dict[str, Any] = {"template": message.template}
    if message.arguments:
        encoded["args"] = _map_messages(message.arguments, _encode_message)
    if message.capitalized:
        encoded["capital"] = True
    return encoded


def format_points(number: str) -> Message:
    """Add the unit to a formatted number of percentage points, as in "+1 point" or "+1.5 points"."""
    return Message("{number} point" if number.strip(f"+{MINUS}?") == "1" else "{number} points", number=number)


def make_possessive(name: str) -> str:
    """Return a name's possessive form, such as `Japan's`, as a message."""
    return Message("{power}'" if name.endswith("s") else "{power}'s", power=name)
