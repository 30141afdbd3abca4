"""Claims about the state (receipts.md, Entries)."""

import re

from quorate._claims import Block, KeyState, Row, Rows
from quorate._encoding import Header, decode, sha256
from quorate._errors import require
from quorate._merkle import is_in_state
from quorate._proto import kv_pb2
from quorate._proto import wire_pb2 as wire

DECISION_TABLES = {"decision": "quorum/decisions", "electors": "quorum/electorates", "ballot": "quorum/ballots"}
_TABLES = {"key": "kv/values", **DECISION_TABLES}
_TABLE = re.compile(r"[a-z][a-z0-9_-]{0,31}/[a-z][a-z0-9_-]{0,31}")


def block_of(header: Header) -> Block:
    return Block(header.height, header.id.hex(), header.time)


def prove_row(header: Header, claim: wire.EntryClaim) -> Row:
    if (claim.kind, claim.name) == ("executed", ""):
        key = "h"
    else:
        table = _TABLES.get(claim.kind, claim.kind)
        require(_TABLE.fullmatch(table), "name", f"the kind {claim.kind!r} names no table")
        key = f"M{table}/{claim.name}"
    value = claim.value if claim.HasField("value") else None
    holds = is_in_state(header.state_root, sha256(key.encode()), value, claim)
    require(holds, "proof", f"what it states of {claim.name!r} is not in the state of block {header.height}")
    return Row(claim.kind, claim.name, value)


def prove_entry(header: Header, claim: wire.EntryClaim) -> KeyState | Rows:
    row, block = prove_row(header, claim), block_of(header)
    if row.kind in ("key", "kv/values"):
        if row.value is None:
            return KeyState(block, row.name)
        if (stored := decode(kv_pb2.Entry, row.value)) is not None:
            return KeyState(block, row.name, stored.value, stored.owner.hex(), stored.height)
    return Rows(block, (row,))
