"""Keeps the text of a private log from a node whose member is no reader (private-logs.md, Clients)."""

import time
from collections.abc import Mapping

from quorate._answers import find, optional
from quorate._arguments import is_private
from quorate._endpoint import Endpoint
from quorate._errors import RpcError
from quorate._retries import NO_INSTANCE_KEY

_NOT_FOUND = -32003
_PASS_SECONDS = 1.0


class Screening:
    """Guards against a wrong URL, and not against a node that lies. Thread-safe."""

    def __init__(self, has_several_nodes: bool) -> None:
        self._has_several_nodes = has_several_nodes
        self._passed_until: dict[tuple[Endpoint, str], float] = {}

    def check(self, node: Endpoint, method: str, params: Mapping[str, object], end: float) -> None:
        """Raises the `RpcError` with which the node would refuse this call, if it must not see the call's text."""
        log = params.get("log")
        if not (isinstance(log, str) and is_private(log) and self._applies_to(method, params)):
            return
        if time.monotonic() < self._passed_until.get((node, log), float("-inf")):
            return
        _require_reader(log, node.call("log.get", {"log": log}, end))
        now = time.monotonic()
        # If two threads do this at once, a pass is lost, which only costs another question.
        valid = {passed: until for passed, until in self._passed_until.items() if until > now}
        self._passed_until = valid | {(node, log): now + _PASS_SECONDS}

    def _applies_to(self, method: str, params: Mapping[str, object]) -> bool:
        if method in ("log.append", "log.appendBatch"):
            return True
        # A former reader may still search what it could read, at the one node that it has named.
        return self._has_several_nodes and ("entryKey" in params or "entryKeyHex" in params)


def _require_reader(log: str, answer: object) -> None:
    readers, member = optional(find(answer, "log"), "readers", list), optional(answer, "member", str)
    if readers is None:
        remedy = "check its name in quorate log list, or create it with quorate log share --readers"
        raise RpcError(_NOT_FOUND, f"there is no private log {log}: {remedy}", {"code": "NO_SUCH_LOG"})
    if member is None or member not in readers:
        remedy = "use a node of your member, or ask the log's owner to add it with quorate log share --readers"
        reason = f"this node's member is not a reader of {log}"
        raise RpcError(NO_INSTANCE_KEY, f"{reason}: {remedy}", {"code": "NOT_A_READER"})
