"""Reads the JSON of a node, which may have any shape."""

import base64
import re
from typing import Any

from quorate._errors import ChainChangedError, ProtocolError

BASE64 = "base64:"


def find(json: object, *path: str) -> Any:
    """The value at a path of nested objects, or None."""
    for name in path:
        json = json.get(name) if isinstance(json, dict) else None
    return json


def optional[T](json: object, name: str, kind: type[T]) -> T | None:
    return None if find(json, name) is None else required(json, name, kind)


def required[T](json: object, name: str, kind: type[T]) -> T:
    value = find(json, name)
    if type(value) is not kind or (isinstance(value, int) and not 0 <= value < 2**63):
        raise malformed(name)
    return value


def required_bytes(json: object, name: str, length: int | None = None) -> bytes:
    text = required(json, name, str)
    try:
        value = base64.b64decode(text[len(BASE64) :], validate=True) if text.startswith(BASE64) else bytes.fromhex(text)
    except ValueError:
        raise malformed(name) from None
    if length not in (None, len(value)):
        raise malformed(name)
    return value


def malformed(name: str) -> ProtocolError:
    return ProtocolError(f"the node's answer has no valid field {name!r}: check the URL, or use another node")


def other_chain(actual: str, expected: str) -> ChainChangedError:
    return ChainChangedError(
        f"the node is on the chain {actual}, but the genesis file is that of {expected}: check the URL and the file; "
        "if the chain was restarted, entries that were read before may be lost"
    )


def require_chain(response: object, chain_id: str) -> None:
    """Refuses a node that names another chain."""
    for path in (("result", "asOf"), ("error", "data", "asOf"), ("error", "data")):
        named = find(response, *path, "chainId")
        if isinstance(named, str) and re.fullmatch("[0-9a-f]{64}", named) and named != chain_id:
            raise other_chain(named, chain_id)
