"""An append, and the proof of its outcome (log.md, Append)."""

from quorate._answers import find, required
from quorate._endpoint import Endpoint
from quorate._errors import IdConflictError, IndexMismatchError, TrimmedError, require
from quorate._proto import log_v2_pb2
from quorate._prover import Prover
from quorate._reader import Reader
from quorate._write import Write


def append(prover: Prover, call: log_v2_pb2.Append, member: str | None, deadline: float) -> int:
    """Returns the entry's proven index."""
    params: dict[str, object] = {"log": call.log, "dataHex": call.data.hex(), "id": call.id}
    if call.if_index:
        params["ifIndex"] = call.if_index
    if call.if_revision:
        params["ifRevision"] = call.if_revision
    write, height = Write("log.append", params, call.id, member), prover.height
    answer = write.send(prover.nodes, deadline)
    with write.proving():
        if find(answer, "index"):
            index = required(answer, "index", int)
            # Only a repetition can have another index, which the transaction must show.
            if call.if_index in (0, index) and _prove_entry(prover, call, index, answer, write.member, deadline):
                return index
        _, result = prover.prove_call(answer, "log", log_v2_pb2.Call(append=call), log_v2_pb2.Result, height, deadline)
        if index := result.appended or result.repeated:
            # The transaction may be any member's, so it suffices only if the entry is gone.
            _prove_entry(prover, call, index, answer, write.member, deadline)
            return index
    if result.conflict:
        raise IdConflictError(call.id, result.conflict)
    if write.ambiguous and result.unmet < call.if_index:
        # The log has yet to reach that index, so the earlier attempt may still get it.
        raise write.unknown(write.ambiguous) from write.ambiguous
    raise IndexMismatchError(result.unmet)


def _prove_entry(
    prover: Prover, call: log_v2_pb2.Append, index: int, answer: object, member: str | None, deadline: float
) -> bool:
    """Returns False if the entry is provably deleted."""
    height = required(answer, "height", int)

    def attempt(node: Endpoint, end: float) -> None:
        entries = Reader(prover, call.log).prove(node, end, index, 1, height).entries
        found = any((e.data, e.id) == (call.data, call.id) and member in (None, e.member) for e in entries)
        require(found, "claim", f"entry {index} of {call.log} is not the one that was appended")

    try:
        prover.nodes.run(deadline, attempt)
    except TrimmedError:
        return False
    return True
