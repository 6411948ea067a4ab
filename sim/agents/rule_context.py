"""Call a method of a custom rule, for one world or for a batch of worlds."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NoReturn

from sim.agents.snapshot import MutableObjectContentsSnapshot


class RuleNotVectorisableError(Exception):
    """A rule did something that is only possible with fewer worlds at a time.

    Attributes:
        array_style: the rule was written for arrays, rather than for single numbers.
    """

    def __init__(self, reason: str, array_style: bool = False) -> None:
        super().__init__(reason)
        self.array_style = array_style


class RuleExecutionState:
    """State shared by the calls to a user's rule in one world or batch: array mode, random stream and cache.

    Attributes:
        worlds: the number of worlds that a call covers.
        is_single_world: the rule sees ordinary values of one world, rather than `WorldArray` objects.
        use_arrays: the rule of a single world sees arrays of length 1, rather than Python numbers.
        is_active: a rule is being called.
        stream: the suffix of the name of the call's random stream.
        scratch: random generators and utilities that last for one call.
    """

    def __init__(self, worlds: int, *, is_single_world: bool, use_arrays: bool = False) -> None:
        self.worlds = worlds
        self.is_single_world = is_single_world
        self.use_arrays = use_arrays
        self.is_active = False
        self.stream = ""
        self.scratch: dict[tuple[str, str], Any] = {}
        self._refusal: RuleNotVectorisableError | None = None

    def note_refusal(self, reason: str, *, array_style: bool = False) -> RuleNotVectorisableError:
        """Remember that the current call is invalid, even if the rule catches the exception."""
        error = RuleNotVectorisableError(reason, array_style)
        self._refusal = self._refusal or error
        return error

    def refuse(self, reason: str, *, array_style: bool = False) -> NoReturn:
        """Abort the current call."""
        raise self.note_refusal(reason, array_style=array_style)

    def run[Result](self, function: Callable[..., Result], *args: Any, stream: str = "") -> Result:
        """Run a piece of the user's code. Its random streams start from the beginning."""
        self.scratch.clear()
        self.stream = stream
        self.is_active = True
        try:
            return function(*args)
        finally:
            self.is_active = False
            self.stream = ""
            self.scratch.clear()
            if self._refusal is not None:
                raise self._refusal

    def call[Result](self, method: Callable[[Any], Result], country: Any, stream: str = "") -> Result:
        """Call a method of a rule, and add the country and the year to any exception."""
        try:
            if self.is_single_world:
                return self._call_in_either_form(method, country, stream)
            return self.run(method, country, stream=stream)
        except Exception as error:
            error.add_note(f"{country.name} in {country.model.year:.0f}")
            raise

    def _call_in_either_form[Result](self, method: Callable[[Any], Result], country: Any, stream: str) -> Result:
        """Call a method with Python numbers or with arrays of length 1, whichever it was written for."""
        snapshot = MutableObjectContentsSnapshot(vars(country))
        try:
            return self.run(method, country, stream=stream)
        except RuleNotVectorisableError:
            raise
        except Exception as error:
            first_error = error

        snapshot.restore()
        self.use_arrays = not self.use_arrays
        try:
            return self.run(method, country, stream=stream)
        except Exception as error:
            self.use_arrays = not self.use_arrays
            # Report the error that is not caused by the form of the values.
            if isinstance(first_error, TypeError | AttributeError | IndexError) and not isinstance(error, TypeError):
                raise
        raise first_error


class AttributeView:
    """Read-only access to the attributes of an object, each passed through a function."""

    def __init__(self, source: Any, convert: Callable[[Any], Any], context: RuleExecutionState) -> None:
        vars(self).update(_source=source, _convert=convert, _context=context)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        value = getattr(self._source, name)
        if callable(value):
            self._context.refuse(f"the rule calls {name}() on a part of the model")
        return self._convert(value)

    def __setattr__(self, name: str, value: Any) -> None:
        self._context.refuse(f"the rule assigns {name} on a part of the model")
