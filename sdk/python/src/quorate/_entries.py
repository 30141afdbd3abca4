"""The entries that a caller wants to append (log.md, Version 3)."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import KW_ONLY, dataclass
from typing import NamedTuple

from quorate import _arguments

Headers = Mapping[str, bytes | str] | Iterable[tuple[str, bytes | str]]

_MAX_CONTENT_BYTES = 61_440
_MAX_HEADERS = 64


@dataclass(frozen=True)
class NewEntry:
    """An entry for `append_all` that has a key or headers. `Log.append` describes the fields."""

    data: bytes | str
    _: KW_ONLY
    entry_key: bytes | str | None = None
    headers: Headers = ()


class EntryContent(NamedTuple):
    data: bytes
    key: bytes | None
    headers: tuple[tuple[str, bytes], ...]

    @property
    def size(self) -> int:
        headers = sum(len(name.encode()) + len(value) for name, value in self.headers) if self.headers else 0
        return len(self.data) + len(self.key or b"") + headers

    def as_params(self) -> dict[str, object]:
        params: dict[str, object] = {"dataHex": self.data}
        if self.key:
            params["entryKeyHex"] = self.key
        if self.headers:
            params["headers"] = [{"name": name, "valueHex": value} for name, value in self.headers]
        return params


class Pending(NamedTuple):
    """An entry as it is sent. If a producer has given it a `sequence`, its id is `PRODUCER-SEQUENCE`."""

    id: str
    content: EntryContent
    sequence: int = 0


def content_of(data: bytes | str, entry_key: bytes | str | None = None, headers: Headers = ()) -> EntryContent:
    content = EntryContent(
        _arguments.content("data", data, _MAX_CONTENT_BYTES),
        None if entry_key is None else _arguments.entry_key(entry_key),
        () if headers == () else _headers(headers),
    )
    if (content.key or content.headers) and content.size > _MAX_CONTENT_BYTES:
        raise ValueError(f"data, key and headers must have at most {_MAX_CONTENT_BYTES} bytes, not {content.size}")
    return content


def content_in(entry: bytes | str | NewEntry) -> EntryContent:
    return content_of(entry.data, entry.entry_key, entry.headers) if isinstance(entry, NewEntry) else content_of(entry)


def check_each[E, T](entries: Iterable[E], check: Callable[[E], T]) -> list[T]:
    """Checks all entries before any is sent, and names the first bad one."""
    if isinstance(_arguments.of_type("entries", entries, Iterable), str | bytes | Mapping):
        raise TypeError(f"entries must be a list or an iterator, not {type(entries).__name__}: of a dict, pass items()")
    checked: list[T] = []
    for entry in entries:
        try:
            checked.append(check(entry))
        except (TypeError, ValueError) as error:
            kind = TypeError if isinstance(error, TypeError) else ValueError
            raise kind(f"nothing was appended, because of entries[{len(checked)}]: {error}") from None
    return checked


def _headers(headers: Headers) -> tuple[tuple[str, bytes], ...]:
    _arguments.of_type("headers", headers, Mapping, Iterable)
    checked: list[tuple[str, bytes]] = []
    for header in headers.items() if isinstance(headers, Mapping) else headers:
        name, value = _arguments.pair("a header", header, "a name and a value")
        if not 1 <= len(_arguments.utf8("a header's name", _arguments.of_type("a header's name", name, str))) <= 256:
            raise ValueError("a header's name must have 1 to 256 bytes of UTF-8")
        if len(checked) == _MAX_HEADERS:
            raise ValueError(f"an entry must have at most {_MAX_HEADERS} headers")
        checked.append((name, _arguments.content("a header's value", value, _MAX_CONTENT_BYTES)))
    return tuple(checked)
