"""Claims about transactions (receipts.md, from Executed transactions on)."""

from collections.abc import Sequence

from quorate._claims import Content, Failure, Transaction, Unexecuted
from quorate._encoding import Header, decode, transaction_id
from quorate._errors import VerificationError, require
from quorate._form import read_transaction
from quorate._merkle import is_in_list, is_in_state
from quorate._proto import wire_pb2 as wire
from quorate._proto.records_pb2 import Periods
from quorate._proto.transaction_pb2 import TransactionResult
from quorate._signatures import ED25519, Scheme, is_valid
from quorate._state import block_of, prove_row

_MAX_LIFETIME_MILLIS = 3_600_000


def prove_execution(header: Header, claim: wire.ExecutionClaim, schemes: Sequence[Scheme]) -> Transaction:
    included = is_in_list(header.results_root, header.transaction_count, claim.index, claim.result, claim.siblings)
    require(included, "proof", f"the result is not in block {header.height}")
    result = TransactionResult.FromString(claim.result)
    failed = result.failure
    return Transaction(
        block_of(header),
        result.transaction_id.hex(),
        tuple(result.results),
        Failure(failed.operation, failed.module, failed.code) if result.HasField("failure") else None,
        prove_content(claim.content, result.transaction_id, header.chain_id, schemes) if claim.content else None,
    )


def prove_content(encoded: bytes, expected_id: bytes, chain_id: bytes, schemes: Sequence[Scheme]) -> Content:
    signed, body = read_transaction(encoded)
    require(transaction_id(signed.body) == expected_id, "content", "the content is that of another transaction")
    require(body.chain_id == chain_id, "content", "the transaction is for another chain")
    authentic = is_valid([ED25519, *schemes], body.sender, b"quorate.transaction.v1" + signed.body, signed.signature)
    require(authentic, "content", "the sender's signature is invalid")
    return Content(body.sender, body.expiry, tuple(body.operations))


def prove_unexecuted(header: Header, claim: wire.UnexecutedClaim) -> Unexecuted:
    row = prove_row(header, claim.entry)
    periods = decode(Periods, row.value) if row.kind == "executed" and row.value is not None else None
    if periods is None or not periods.closed:
        raise VerificationError("proof", "its entry is not the record of the executed transactions")
    times = [periods.since, *(period.end for period in periods.closed)]
    require(max(times) < 2**63 and all(len(p.root) == 32 for p in periods.closed), "proof", "a period is malformed")
    require(times[-1] > claim.expiry, "proof", "the periods end before the transaction has expired")
    earliest = max(0, claim.expiry - _MAX_LIFETIME_MILLIS)
    require(earliest > periods.since or periods.since == periods.first == 0, "proof", "the periods begin too late")
    starts = zip(periods.closed, times, strict=False)
    roots = [period.root for period, start in starts if period.end >= earliest and start <= claim.expiry]
    require(len(roots) == len(claim.gaps), "proof", "the gaps are not one for each period")
    for root, gap in zip(roots, claim.gaps, strict=True):
        require(is_in_state(root, claim.id, None, gap), "proof", "a gap does not show that the id is absent")
    return Unexecuted(block_of(header), claim.id.hex(), claim.expiry)
