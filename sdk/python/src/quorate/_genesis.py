"""The genesis file and its canonical form (encodings.md, Genesis). Every default is part of chain ids."""

import json
import os
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from google.protobuf import json_format
from google.protobuf.message import DecodeError

from quorate import _arguments
from quorate._encoding import sha256
from quorate._settings import canonical_settings
from quorate._text import trimmed

_MAX_BYTES = 8 << 20
_UNIT_MILLIS = {"ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000}

# A shape checks a JSON value, and returns its canonical form.
_Shape = Callable[[Any], Any]


@dataclass(frozen=True)
class Genesis:
    """What a client needs of a genesis file. All verification rests on it, so never take it from a node that you check.

    `chain_id` is in hex, and `validators` has the consensus key and the stake of each first validator.
    """

    name: str
    chain_id: str
    schemes: tuple[str, ...]
    validators: tuple[tuple[bytes, int], ...] = field(repr=False)

    @classmethod
    def load(cls, path: str | os.PathLike[str]) -> Genesis:
        """Reads a file. Raises `OSError`, or `ValueError` if it is invalid."""
        with open(_arguments.path("the genesis file's path", path), "rb") as file:
            return cls.parse(file.read(_MAX_BYTES + 1))

    @classmethod
    def parse(cls, content: bytes | str) -> Genesis:
        """Reads the content of a file. Raises `ValueError` if it is invalid."""
        _arguments.of_type("the content of a genesis file", content, bytes, str)
        try:
            if len(content) > _MAX_BYTES:
                raise ValueError("it has more than 8 MiB")
            document = trimmed(content) if isinstance(content, str) else content
            file = _FILE(json.loads(document, object_pairs_hook=_without_repetitions))
        except (ValueError, RecursionError) as cause:
            raise ValueError(f"invalid genesis file: {cause}") from cause
        default_budget = {"bytes": 10**15 if file["development"] else 2**30, "period": "86400000ms"}
        file["storageBudget"] = file["storageBudget"] or default_budget
        if file["development"] and file["storageBudget"] == default_budget:
            del file["storageBudget"]
        canonical = json.dumps(_without_absent(file), separators=(",", ":"), ensure_ascii=False)
        return cls(
            file["name"],
            sha256(b"quorate.genesis.v1", canonical.encode()).hex(),
            tuple(file["scheme"].split(",")),
            tuple((bytes.fromhex(each["consensusKey"]), each["stake"]) for each in file["validators"]),
        )


def _without_repetitions(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    if len(dict(pairs)) < len(pairs):
        raise ValueError("an object has a key twice")
    return dict(pairs)


def _without_absent(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _without_absent(member) for name, member in value.items() if member is not None}
    return [_without_absent(item) for item in value] if isinstance(value, list) else value


def _of_type(kind: type, expected: str, is_valid: Callable[[Any], object] = lambda _: True) -> _Shape:
    def read(value: Any) -> Any:
        if type(value) is not kind or not is_valid(value):
            raise ValueError(f"expected {expected}")
        return value

    return read


def _text(pattern: str, expected: str, canonical: Callable[[str], str] = str) -> _Shape:
    return lambda value: canonical(_of_type(str, expected, re.compile(pattern).fullmatch)(value))


def _list(shape: _Shape) -> _Shape:
    return lambda value: [shape(item) for item in _of_type(list, "a list")(value)]


def _optional(shape: _Shape, default: object = None) -> _Shape:
    return lambda value: None if value is None and default is None else shape(default if value is None else value)


def _object(**shapes: _Shape) -> _Shape:
    def read(value: Any) -> dict[str, Any]:
        if unknown := _of_type(dict, "an object")(value).keys() - shapes.keys():
            raise ValueError(f"unknown key {min(unknown)!r}")
        members = {}
        for name, shape in shapes.items():
            try:
                members[name] = shape(value.get(name))
            except ValueError as cause:
                raise ValueError(f"{name}: {cause}") from cause
        return members

    return read


def _in_millis(duration: str) -> str:
    number = duration.rstrip("msh")
    return f"{int(number) * _UNIT_MILLIS[duration.removeprefix(number)]}ms"


def _in_utc(time: str) -> str:
    utc = datetime.fromisoformat(time.upper()).astimezone(UTC).replace(tzinfo=None)
    return utc.isoformat(timespec="milliseconds").removesuffix(".000") + "Z"


def _module(value: Any) -> Any:
    jar = _optional(_object(sha256=_HEX, schema=_HEX))
    module = _object(name=_TEXT, version=_NUMBER, settings=_optional(_of_type(dict, "an object")), jar=jar)(value)
    schema = bytes.fromhex(module["jar"]["schema"]) if module["jar"] else None
    try:
        settings = canonical_settings(module["name"], module["version"], module["settings"], schema)
    except (json_format.Error, DecodeError, KeyError, TypeError) as cause:
        raise ValueError(f"the settings or the schema of {module['name']!r}: {cause}") from cause
    return {**module, "settings": settings.hex()}


_TEXT = _text(r"[^\x00-\x1f]*", "a string")
_HEX = _text(r"(?:[0-9a-fA-F]{2})*", "hexadecimal digits", str.lower)
_DURATION = _text(r"[0-9]{1,9}(ms|s|m|h)", "a duration such as 250ms", _in_millis)
_NUMBER = _of_type(int, "an integer from 0 to 2^63 - 1", lambda number: 0 <= number < 2**63)
_BOOLEAN = _of_type(bool, "true or false")
_MEMBER_FILE = _object(
    format=_TEXT, name=_TEXT, keys=_list(_object(role=_TEXT, key=_HEX, proof=_HEX)), addresses=_list(_TEXT)
)
_STAKING = _object(
    equivocationPenalty=_optional(_NUMBER, 500),
    invalidProposalPenalty=_optional(_NUMBER, 100),
    reputation=_optional(_BOOLEAN, True),
    age=_optional(_BOOLEAN, True),
)
_FILE = _object(
    format=_text("quorate-genesis-1", "quorate-genesis-1"),
    name=_TEXT,
    development=_BOOLEAN,
    time=_text(r"(?i)\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)", "a time by RFC 3339", _in_utc),
    scheme=_text(r"[a-z0-9+,-]+", "schemes", lambda names: re.sub("falcon-1024(?=,|$)", "falcon-1024-round3", names)),
    delta=_DURATION,
    blockInterval=_DURATION,
    epochDuration=_DURATION,
    maxBlockBytes=_NUMBER,
    maxBlockTransactions=_NUMBER,
    maxBlockOperations=_optional(_NUMBER, 10_000),
    storageBudget=_optional(_object(bytes=_NUMBER, period=_DURATION)),
    validators=_list(_object(name=_TEXT, consensusKey=_HEX, account=_HEX, stake=_NUMBER, file=_optional(_MEMBER_FILE))),
    staking=_optional(_STAKING, {}),
    modules=_optional(_list(_module), [{"name": name, "version": 1} for name in ("quorum", "kv", "approvals")]),
    restart=_optional(_object(chain=_HEX, height=_NUMBER, block=_HEX, stateRoot=_HEX)),
)
