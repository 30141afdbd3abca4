"""Failover between nodes under one deadline (client-rules.md). A deadline is a time of `time.monotonic`."""

import logging
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from quorate import _arguments
from quorate._endpoint import Endpoint, NoAnswerError, NotANodeError
from quorate._errors import (
    AccessError,
    BehindPositionError,
    ChainChangedError,
    ClosedError,
    NoNodeError,
    OutcomeUnknownError,
    ProtocolError,
    QuorateError,
    RpcError,
    UnavailableError,
    VerificationError,
)
from quorate._process import PerProcess
from quorate._retries import is_busy, is_temporary, may_have_run
from quorate._screening import Screening

logger = logging.getLogger("quorate")

# The failures that end a call if no node does better, the most informative first.
_VERDICTS = (BehindPositionError, VerificationError, RpcError, AccessError, ChainChangedError, ProtocolError)


class UnsuitableNodeError(QuorateError):
    """The node must not get this call, which says nothing about the call's outcome."""


class StopError(Exception):
    """Ends a call with a failure that would otherwise lead to the next node."""

    def __init__(self, failure: QuorateError) -> None:
        self.failure = failure


class BacklogError(Exception):
    """Has the same node asked again after a time."""

    def __init__(self, failure: QuorateError, seconds: float) -> None:
        self.failure = failure
        self.seconds = seconds


_NODE_FAILURES = (*_VERDICTS, NoAnswerError, UnsuitableNodeError)


class Nodes:
    """Thread-safe. A node that fails moves to the end of the order, so calls stay with the one that has answered."""

    def __init__(self, endpoints: Sequence[Endpoint], timeout: float) -> None:
        self._first = endpoints[0]
        self._order = tuple(endpoints)
        self.timeout = timeout
        self.screening = Screening(has_several_nodes=len(endpoints) > 1)
        self._is_closed = False
        self._closing = PerProcess(threading.Event)

    def deadline(self, timeout: float | None) -> float:
        return time.monotonic() + (self.timeout if timeout is None else _arguments.seconds("timeout", timeout))

    def run[T](self, deadline: float, attempt: Callable[[Endpoint, float], T]) -> T:
        """Makes attempts in rounds, each with its node and the time by which it must end.

        An attempt gets half of the time that is left if another node may still answer, and otherwise all of it. Busy
        nodes are asked again until the deadline. So are unreachable ones, unless another has given a verdict, or no
        node has ever answered and all URLs appear to be wrong.
        """
        failures: dict[Endpoint, QuorateError] = {}
        nodes = self._order
        pause = 0.02
        while True:
            for node in nodes:
                self.pause(0)
                if time.monotonic() >= deadline:
                    raise _verdict(failures)
                has_other = node is not nodes[-1] or any(is_busy(failures[other]) for other in nodes[:-1])
                try:
                    return self._ask(node, deadline, has_other, attempt)
                except StopError as stop:
                    stop.failure.node = node.url
                    raise stop.failure from None
                except _NODE_FAILURES as failure:
                    failure.node = node.url
                    # An attempt that the deadline has cut short says less than the one before it.
                    if node not in failures or time.monotonic() < deadline:
                        failures[node] = failure
                    self._avoid(node, failure)
            self.pause(0)
            self._raise_if_no_node(failures)
            nodes = tuple(node for node in nodes if is_temporary(failures[node]))
            if not nodes or (_verdicts(failures) and not any(map(is_busy, failures.values()))):
                raise _verdict(failures)
            self.pause(min(pause, deadline - time.monotonic()))
            pause = min(2 * pause, 0.5)

    def read(self, method: str, params: Mapping[str, object], deadline: float) -> Any:
        def attempt(node: Endpoint, end: float) -> Any:
            self.screening.check(node, method, params, end)
            return node.call(method, params, end, lean=False)

        return self.run(deadline, attempt)

    def once(self, method: str, params: Mapping[str, object], deadline: float) -> Any:
        """For a method that may concern the node itself, so that no other can stand in."""
        self.pause(0)
        try:
            return self._first.call(method, params, deadline, lean=False)
        except _NODE_FAILURES as failure:
            failure.node = self._first.url
            if may_have_run(failure):
                raise OutcomeUnknownError(method, failure) from failure
            self._raise_if_no_node({self._first: failure})
            raise _verdict({self._first: failure}) from None

    def poll(self, method: str, params: Mapping[str, object], seconds: float) -> None:
        """Lets the current node end a wait early. The answer is not used, and a failure only changes the node."""
        node, end = self._order[0], time.monotonic() + seconds + self.timeout / 2
        try:
            node.call(method, {**params, "waitMillis": int(1000 * seconds)}, end)
        except _NODE_FAILURES as failure:
            self._avoid(node, failure)

    def pause(self, seconds: float) -> None:
        if self._is_closed or (seconds > 0 and self._closing.get().wait(seconds)):
            raise ClosedError("the client was closed: create a new one")

    def close(self) -> None:
        self._is_closed = True
        self._closing.get().set()
        for node in self._order:
            node.close()

    def _ask[T](self, node: Endpoint, deadline: float, has_other: bool, attempt: Callable[[Endpoint, float], T]) -> T:
        while True:
            try:
                return attempt(node, (time.monotonic() + deadline) / 2 if has_other else deadline)
            except BacklogError as full:
                if time.monotonic() + full.seconds >= deadline:
                    advice = f"the chain is overloaded, so retry in {full.seconds:.1f} s: {full.failure}"
                    raise StopError(UnavailableError(advice)) from None
                self.pause(full.seconds)

    def _raise_if_no_node(self, failures: Mapping[Endpoint, QuorateError]) -> None:
        """Once a node has answered, the same failures are an outage."""
        strangers = [failure for failure in failures.values() if isinstance(failure, NotANodeError)]
        if len(strangers) == len(failures) and not any(node.has_answered for node in self._order):
            kind = ProtocolError if any(stranger.status for stranger in strangers) else NoNodeError
            raise kind(
                f"found no Quorate node: {'; '.join(_reports(failures))}. Check that the node runs, and that the URL "
                "has its host, its RPC port (9944 by default) and the right one of http and https"
            ) from None

    def _avoid(self, node: Endpoint, failure: QuorateError) -> None:
        is_suspect = isinstance(failure, VerificationError | ChainChangedError) and len(self._order) > 1
        logger.log(logging.WARNING if is_suspect else logging.DEBUG, "skipping %s: %s", node.url, failure.args[0])
        # The order is only a preference, so it does not matter which of two concurrent changes wins.
        self._order = (*(other for other in self._order if other is not node), node)


def _reports(failures: Mapping[Endpoint, QuorateError]) -> list[str]:
    return [f"{node.name}: {failure.args[0]}" for node, failure in failures.items()]


def _verdicts(failures: Mapping[Endpoint, QuorateError]) -> list[QuorateError]:
    return [each for kind in _VERDICTS for each in failures.values() if isinstance(each, kind) and not is_busy(each)]


def _verdict(failures: Mapping[Endpoint, QuorateError]) -> QuorateError:
    verdicts = _verdicts(failures)
    reports = _reports(failures)
    # A busy node may yet contradict the others.
    if verdicts and (isinstance(verdicts[0], BehindPositionError) or not any(map(is_busy, failures.values()))):
        verdicts[0].add_note("\n".join(reports))
        return verdicts[0]
    return UnavailableError("; ".join(["no node could serve the call: retry, or check the nodes", *reports]))
