"""Checks of the caller's arguments. A check returns the valid value, or raises `ValueError` or `TypeError`."""

import os
import re
from contextlib import suppress
from typing import Any

MAX_INDEX = 2**63 - 1
LOG_NAME = re.compile(r"(@|[A-Za-z0-9._-]{1,64}/)[A-Za-z0-9._-]{1,64}|[A-Za-z0-9._-]{1,64}/\+[A-Za-z0-9._-]{1,63}")
_KEY = re.compile(r"[A-Za-z0-9._-]{1,64}/[^\x00-\x1f\x7f-\x9f]*")
_MAX_SECONDS = 365 * 86_400


def of_type[T](what: str, value: T, *kinds: type) -> T:
    if not isinstance(value, kinds) or (isinstance(value, bool) and bool not in kinds):
        raise TypeError(f"{what} must be {' or '.join(kind.__name__ for kind in kinds)}, not {type(value).__name__}")
    return value


def pair(what: str, value: object, parts: str) -> tuple[Any, Any]:
    if not isinstance(value, tuple | list) or len(value) != 2:
        raise TypeError(f"{what} must be a pair of {parts}")
    return value[0], value[1]


def path[T](what: str, value: T) -> T:
    """`open` would take a number for a file descriptor."""
    return of_type(what, value, str, os.PathLike)


def log_name(name: str) -> str:
    # A node would complete a short name, and could so choose whose log is proven.
    if not LOG_NAME.fullmatch(of_type("a log's name", name, str)):
        raise ValueError(
            f"{name!r} is not a log's full name: write MEMBER/NAME or @NAME, with 1 to 64 of A-Za-z0-9._-, "
            "or MEMBER/+NAME with up to 63 for a private log"
        )
    return name


def is_private(log: str) -> bool:
    """The name may lack its member, as in `Client.call`."""
    return log.split("/", 1)[-1].startswith("+")


def member(name: str) -> str:
    if not re.fullmatch(r"[A-Za-z0-9._-]{1,64}", of_type("member", name, str)):
        raise ValueError(f"{name!r} is not a member's name, which has 1 to 64 of A-Za-z0-9._-")
    return name


def producer(name: str) -> str:
    if not re.fullmatch(r"[A-Za-z0-9._-]{1,256}", of_type("a producer's name", name, str)):
        raise ValueError(f"{name!r} is not a producer's name, which has 1 to 256 of A-Za-z0-9._-")
    return name


def key(name: str) -> str:
    if not _KEY.fullmatch(of_type("key", name, str)) or len(name.encode()) > 256:
        raise ValueError(f"{name!r} is not a full key: write MEMBER/NAME in up to 256 bytes without control characters")
    return name


def entry_id(text: str) -> str:
    if not 1 <= len(of_type("id", text, str).encode()) <= 256:
        raise ValueError("id must have 1 to 256 bytes of UTF-8")
    return text


def entry_key(value: bytes | str) -> bytes:
    if not (encoded := content("entry_key", value, 1024)):
        raise ValueError("entry_key must not be empty: pass None for an entry without a key")
    return encoded


def indexes(first: int | None, last: int | None) -> None:
    lowest = 1 if first is None else integer("first", first, 1)
    if last is not None:
        integer("last", last, lowest)


def hash_hex(what: str, text: str) -> str:
    if not re.fullmatch(r"[0-9a-fA-F]{64}", of_type(what, text, str)):
        raise ValueError(f"{what} must have 64 hexadecimal digits")
    return text.lower()


def utf8(what: str, text: str) -> bytes:
    # A UnicodeEncodeError would carry the whole text, which may be private, into a log.
    with suppress(UnicodeEncodeError):
        return text.encode()
    raise ValueError(f"{what} has a surrogate, which UTF-8 cannot encode")


def content(what: str, value: bytes | str, limit: int) -> bytes:
    of_type(what, value, bytes, str)
    encoded = utf8(what, value) if isinstance(value, str) else value
    if len(encoded) > limit:
        raise ValueError(f"{what} must have at most {limit} bytes, not {len(encoded)}")
    return encoded


def integer(what: str, value: int, low: int, high: int = MAX_INDEX) -> int:
    if not low <= of_type(what, value, int) <= high:
        raise ValueError(f"{what} must be from {low} to {high}, not {value}")
    return value


def seconds(what: str, value: float, low: float = 0.001) -> float:
    if not low <= of_type(f"{what}, in seconds,", value, int, float) <= _MAX_SECONDS:
        raise ValueError(f"{what} must be from {low} to {_MAX_SECONDS} seconds, not {value}")
    return value
