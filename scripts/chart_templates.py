"""Finds the values that Go templates can read, by following every branch without running it.

The result may be too large, but never too small: a value that is given to an unknown function counts as read in full.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache

Keys = tuple[str, ...]
ANY_KEY = "*"

STRING = r'"(?:\\.|[^"\\])*"|`[^`]*`'
ACTION = re.compile(rf"\{{\{{-?\s*(?:/\*.*?\*/|((?:{STRING}|.)*?))\s*-?\}}\}}", re.DOTALL)
TOKEN = re.compile(rf"{STRING}|:=|[=|(,]|\)[\w.]*|[^\s=|(),]+?(?=:=|[\s=|(),]|$)")

# These functions return one of their arguments, or a mapping with the members of several.
CHOOSING = {"default", "coalesce", "or", "and", "ternary", "required", "deepCopy", "omit", "merge", "mergeOverwrite",
            "mustMergeOverwrite"}
TESTING = {"not", "empty", "kindIs", "typeIs", "eq", "ne"}


@dataclass(frozen=True)
class Reference:
    """A member of the context at the top, such as ("Values", "tempo")."""
    keys: Keys


@dataclass(frozen=True)
class Collection:
    """What `dict` or `list` returns. The items of a list have ANY_KEY."""
    members: tuple[tuple[str, "Possible"], ...]


# What an expression can be. None stands for anything that was computed.
Possible = frozenset[Reference | Collection | str | None]
COMPUTED: Possible = frozenset([None])
TOP: Possible = frozenset([Reference(())])


@dataclass
class Action:
    words: list[str]
    body: list["Action"] = field(default_factory=list)
    otherwise: list["Action"] = field(default_factory=list)


def actions_until_end(actions: Iterator[list[str]]) -> tuple[list[Action], list[Action]]:
    """The actions before and after `else`."""
    body: list[Action] = []
    for words in actions:
        if words[0] == "end":
            break
        if words == ["else"]:
            return body, actions_until_end(actions)[0]
        if words[0] == "else":
            return body, [Action(words[1:], *actions_until_end(actions))]
        is_block = words[0] in ("if", "with", "range", "define")
        body.append(Action(words, *actions_until_end(actions)) if is_block else Action(words))
    return body, []


@cache
def parse(template: str) -> list[Action]:
    return actions_until_end(TOKEN.findall(action) for action in ACTION.findall(template) if action)[0]


def definitions_in(templates: list[str]) -> dict[str, list[Action]]:
    return {action.words[1].strip('"'): action.body
            for template in templates for action in parse(template) if action.words[0] == "define"}


def values_in(possible: Possible) -> list[Keys]:
    return [one.keys[1:] for one in possible if isinstance(one, Reference) and one.keys[:1] == ("Values",) and one.keys[1:]]


def names_in(possible: Possible) -> set[str]:
    return {one if isinstance(one, str) else ANY_KEY for one in possible}


class Reads:
    """The values that the templates given to `add` read."""

    def __init__(self, definitions: dict[str, list[Action]]) -> None:
        self.named: set[Keys] = set()
        self.whole: set[Keys] = set()  # with everything below them
        self.tested: set[Keys] = set()
        self.tested_for_nil: set[Keys] = set()  # Their zero counts as a value.
        self.compared: set[tuple[Keys, str]] = set()
        self.mappings: set[Keys] = set()  # those that are merged with a `dict`, or replaced by one
        self._definitions = definitions
        self._included: set[tuple[str, Possible]] = set()

    def add(self, template: str) -> None:
        self._run(parse(template), TOP, {"$": TOP})

    def used_definitions(self) -> str:
        """A text that differs if one of the included templates does."""
        return str([self._definitions.get(name) for name in sorted({name for name, _ in self._included})])

    def _run(self, actions: list[Action], dot: Possible, variables: dict[str, Possible]) -> None:
        for action in actions:
            keyword = action.words[0] if action.words[0] in ("if", "with", "range", "define") else ""
            if keyword == "define":
                continue
            words = action.words[1:] if keyword else action.words
            start = next((at + 1 for at, word in enumerate(words) if word in (":=", "=")), 0)
            result = self._pipeline(iter(words[start:]), dot, variables)[0]
            if keyword == "range":
                self.whole.update(values_in(result))
                # A loop with one variable over a list that the template spells out sees only the items of that list.
                is_spelled_out = start <= 2 and all(isinstance(one, Collection) for one in result)
                result = self._member(result, {ANY_KEY}) | (frozenset() if is_spelled_out else COMPUTED)
            elif keyword:
                self.tested.update(values_in(result))
            elif not start:
                self._use(result)
            for name in words[:start:2]:
                variables[name] = variables.get(name, frozenset()) | result
            self._run(action.body, dot if keyword == "if" else result, variables)
            self._run(action.otherwise, dot, variables)

    def _pipeline(self, words: Iterator[str], dot: Possible, variables: dict[str, Possible]) -> tuple[Possible, str]:
        """Reads up to the closing parenthesis. Also returns the fields that follow it."""
        function = ""
        arguments: list[Possible] = []
        piped: list[Possible] = []
        while not (word := next(words, ")")).startswith(")"):
            if word == "|":
                function, arguments, piped = "", [], [self._call(function, arguments + piped)]
            elif word == "(":
                arguments.append(self._fields(*self._pipeline(words, dot, variables)))
            elif word[0] in "$.":
                name, _, fields = word.partition(".")
                arguments.append(self._fields(variables.get(name, COMPUTED) if name else dot, fields))
            elif word[0].isalpha() and not function and not arguments:
                function = word
            else:
                arguments.append(frozenset([word[1:-1]]) if word[0] == '"' else COMPUTED)
        return self._call(function, arguments + piped), word[1:]

    def _call(self, function: str, arguments: list[Possible]) -> Possible:
        every: Possible = frozenset().union(*arguments)
        if not function or function in CHOOSING:
            return every
        if function == "dict":
            return frozenset([Collection(tuple((name, value) for key, value in zip(arguments[::2], arguments[1::2], strict=False)
                                               for name in sorted(names_in(key))))])
        if function == "list":
            return frozenset([Collection(((ANY_KEY, every),))])
        if function in ("index", "get", "hasKey"):
            return self._path(arguments[0], arguments[1:])
        if function == "dig":
            return self._path(arguments[-1], arguments[:-2]) | arguments[-2]
        if function in TESTING:
            self._test(function, every)
        elif function in ("include", "template"):
            self._include(arguments[0], arguments[-1])
        else:
            self._use(arguments[0] if function == "tpl" else every)
        return COMPUTED

    def _test(self, function: str, arguments: Possible) -> None:
        words = names_in(arguments) - {ANY_KEY} if function in ("eq", "ne") else set()
        self.compared.update((keys, word) for keys in values_in(arguments) for word in words)
        if function == "kindIs" and "invalid" in arguments:
            self.tested_for_nil.update(values_in(arguments))
        if not words:
            self.tested.update(values_in(arguments))

    def _include(self, names: Possible, dot: Possible) -> None:
        for name in names_in(names):
            if (name, dot) not in self._included:
                self._included.add((name, dot))
                self._run(self._definitions.get(name, []), dot, {"$": dot})

    def _use(self, possible: Possible) -> None:
        self.whole.update(values_in(possible))
        if any(isinstance(one, Collection) and ANY_KEY not in dict(one.members) for one in possible):
            self.mappings.update(values_in(possible))
        for one in possible:
            for _, value in one.members if isinstance(one, Collection) else ():
                self._use(value)

    def _fields(self, possible: Possible, fields: str) -> Possible:
        return self._path(possible, [frozenset([name]) for name in fields.split(".") if name])

    def _path(self, possible: Possible, keys: list[Possible]) -> Possible:
        for key in keys:
            self._use(key)
            possible = self._member(possible, names_in(key))
        return possible

    def _member(self, possible: Possible, names: set[str]) -> Possible:
        members: Possible = frozenset()
        for one in possible:
            if isinstance(one, Reference):
                members |= {Reference((*one.keys, name)) for name in names}
            elif isinstance(one, Collection):
                members = members.union(*(value for key, value in one.members if key in names or ANY_KEY in {key, *names}))
            else:
                members |= COMPUTED
        self.named.update(values_in(members))
        return members
