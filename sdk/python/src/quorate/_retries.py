"""What a failure says about a retry (rpc.md, Retries; errors.md)."""

from quorate._endpoint import INVALID_PARAMS, NoAnswerError, TooLargeError
from quorate._errors import AccessError, ChainChangedError, QuorateError, RpcError

_LOG_READS = {"log.agreement", "log.find", "log.get", "log.list", "log.read"}
SAFE_METHODS = frozenset({"chain.head", "chain.receipt", "kv.list", "kv.watch", *_LOG_READS})
SIGNED_METHODS = frozenset(
    {"kv.delete", "kv.put", "log.append", "log.appendBatch", "log.attest", "log.openProducer", "log.share", "log.trim"}
)

_TRANSACTION_REFUSED = -32001
_NOT_FINAL_IN_TIME = -32002
_OVERLOADED = -32005
NO_INSTANCE_KEY = -32006
_STORAGE_FAILED = -32011
_STALE = -32012
_INTERNAL_ERROR = -32603

_TEMPORARY = (_NOT_FINAL_IN_TIME, _OVERLOADED, _STORAGE_FAILED, _STALE, _INTERNAL_ERROR)
_TEMPORARY_REFUSALS = frozenset(
    {"DISK_FULL", "LEFT_BEHIND", "MEMPOOL_FULL", "OVERLOADED", "STOPPED", "UPGRADE_REQUIRED", "VERIFICATION_ERROR"}
)


def is_busy(failure: QuorateError) -> bool:
    """Whether the node has answered that it cannot serve the call now."""
    return isinstance(failure, RpcError) and (
        failure.code in _TEMPORARY or (failure.code == _TRANSACTION_REFUSED and failure.reason in _TEMPORARY_REFUSALS)
    )


def backlog_seconds(failure: QuorateError) -> float | None:
    """How long to wait if the whole chain is overloaded, in which case every node would refuse the write."""
    if not isinstance(failure, RpcError) or failure.reason != "MEMPOOL_FULL":
        return None
    millis = failure.data.get("retryAfterMillis")
    return min(millis, 2**31) / 1000 if type(millis) is int and millis > 0 else None


def is_temporary(failure: QuorateError) -> bool:
    return isinstance(failure, NoAnswerError) or is_busy(failure)


def is_about_the_write(failure: QuorateError) -> bool:
    """Whether the node has rejected the write itself, so that no other node should get it."""
    return isinstance(failure, RpcError) and not is_busy(failure) and failure.code != NO_INSTANCE_KEY


def refuses_producers(failure: QuorateError | None) -> bool:
    """Whether the node or the chain is too old, or another process has repeated a producer's entry by its id."""
    return isinstance(failure, RpcError) and (
        failure.code == INVALID_PARAMS or failure.reason in ("OLD_LOG_MODULE", "PRODUCER_FENCED")
    )


def may_have_run(failure: QuorateError) -> bool:
    if isinstance(failure, NoAnswerError):
        return failure.sent
    if isinstance(failure, RpcError):
        if failure.code == _OVERLOADED or failure.data.get("lagging") is True:
            return "txId" in failure.data or "txIds" in failure.data
        return failure.code in _TEMPORARY or failure.reason == "SEQUENCE_USED"
    return not isinstance(failure, AccessError | ChainChangedError | TooLargeError)
