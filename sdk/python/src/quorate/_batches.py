"""How many entries one call of `log.appendBatch` gets (client-rules.md, Slow links)."""

import json
from collections.abc import Sequence

from quorate._entries import Pending

# These are about as much as fits into one transaction of any version.
TRANSACTION_ENTRIES = 256
_TRANSACTION_BYTES = 48 << 10

MAX_TRANSACTIONS = 16
_MAX_REQUEST_BYTES = (1 << 20) - 4096  # for the entries alone
_ENTRY_SYNTAX = len('{"id":,"dataHex":""},')
_NUMBERED_SYNTAX = len('{"sequence":999999999999999999,"dataHex":""},')
_KEY_SYNTAX = len(',"entryKeyHex":""')
_HEADER_SYNTAX = len(',"headers":[{"name":,"valueHex":""}]')


def batch_of(entries: Sequence[Pending], first: int, transactions: int, numbered: bool) -> Sequence[Pending]:
    """The entries from `first` on that a number of transactions and one request can hold."""
    batch, size, request = entries[first : first + transactions * TRANSACTION_ENTRIES], 0, 0
    for count, entry in enumerate(batch):
        size += entry.content.size + (0 if numbered else len(entry.id))
        request += _length_in_json(entry, numbered)
        if count and (size > transactions * _TRANSACTION_BYTES or request > _MAX_REQUEST_BYTES):
            return batch[:count]
    return batch


def _length_in_json(entry: Pending, numbered: bool) -> int:
    """An upper bound. A node that knows producers reads base64, but any other may need hex."""
    data, key, headers = entry.content
    length = _NUMBERED_SYNTAX if numbered else _ENTRY_SYNTAX + len(json.dumps(entry.id))
    length += max(64, 4 * len(data) // 3 + 11) if numbered else 2 * len(data)
    length += _KEY_SYNTAX + 2 * len(key) if key else 0
    for name, value in headers:
        length += _HEADER_SYNTAX + len(json.dumps(name)) + 2 * len(value)
    return length
