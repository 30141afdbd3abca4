"""How many entries one call of `log.appendBatch` gets (consistency.md, Slow links)."""

import json
from collections.abc import Sequence

from quorate._proto.log_v2_pb2 import Append

# These are about as much as fits into one transaction.
TRANSACTION_ENTRIES = 256
_TRANSACTION_BYTES = 48 << 10

MAX_TRANSACTIONS = 16
_MAX_REQUEST_BYTES = (1 << 20) - 4096  # for the entries alone
_ENTRY_SYNTAX = len('{"id":,"dataHex":""},')


def batch_of(calls: Sequence[Append], first: int, transactions: int) -> Sequence[Append]:
    """The calls from `first` on that a number of transactions and one request can hold."""
    batch, size, request = calls[first : first + transactions * TRANSACTION_ENTRIES], 0, 0
    for count, call in enumerate(batch):
        size += call.ByteSize()
        request += _ENTRY_SYNTAX + len(json.dumps(call.id)) + 2 * len(call.data)
        if count and (size > transactions * _TRANSACTION_BYTES or request > _MAX_REQUEST_BYTES):
            return batch[:count]
    return batch
