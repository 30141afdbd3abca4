"""A write that the node signs (rpc.md, Retries)."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from quorate._endpoint import Endpoint
from quorate._errors import OutcomeUnknownError, QuorateError
from quorate._failover import BacklogError, Nodes, StopError, UnsuitableNodeError
from quorate._retries import backlog_seconds, is_about_the_write, may_have_run
from quorate._screening import Screening

# A short read that a stale node refuses, and whose answer names the chain. Such a node would accept a write, and never
# finalize it.
_PROBE = "chain.upgrade"


class OtherMemberError(QuorateError):
    """The write has a producer's numbers, which mean nothing to the member whose node would get it."""


class Write:
    """One call, which is repeated only if nothing was sent or, if it is `repeatable`, at nodes of the same member."""

    def __init__(
        self,
        method: str,
        params: Mapping[str, object],
        *,
        repeatable: bool = False,
        member: str | None = None,
        numbered_by: str | None = None,
        entry_id: str | None = None,
        remedy: str | None = None,
        probes: bool = True,
        lean: bool = True,
    ) -> None:
        """`probes` says whether the first attempt begins with a read, as all later ones do.

        A node of another member than `member` is passed over, whereas one of another than `numbered_by` ends the call.
        `entry_id` and `remedy` are for the error of an unknown outcome.
        """
        self._method = method
        self._params = params
        self._repeatable = repeatable
        self._numbered_by = numbered_by
        self._entry_id = entry_id
        self._remedy = remedy
        self._probes = probes
        self._lean = lean
        self._is_abandoned = False
        self.member = member
        """The member whose node has got the write, or must get it."""
        self.ambiguous: QuorateError | None = None
        """The failure of an attempt that may have taken effect, or still may."""
        self.failure: QuorateError | None = None
        """What has ended the last attempts."""

    def rephrase(self, method: str, params: Mapping[str, object]) -> None:
        """Drops the numbers, for the node that has just refused them. Earlier attempts still count."""
        self._method, self._params, self._numbered_by, self._probes = method, params, None, False

    def abandon(self) -> None:
        """Prevents further attempts. Any thread may call it."""
        self._is_abandoned = True

    def send(self, nodes: Nodes, deadline: float) -> Any:
        try:
            return nodes.run(deadline, lambda node, end: self._attempt(nodes.screening, node, end, deadline))
        except QuorateError as failure:
            self.failure = failure
            if self.ambiguous is None:
                raise
            # A later refusal must not hide that an earlier node may have signed the write.
            unknown = self.unknown(self.ambiguous)
            if failure is not self.ambiguous:
                unknown.add_note(f"The last attempts ended with: {failure}")
            raise unknown from self.ambiguous

    @contextmanager
    def proving(self) -> Iterator[None]:
        """An answer that cannot be proven leaves the outcome unknown."""
        try:
            yield
        except QuorateError as failure:
            raise self.unknown(failure) from failure

    def unknown(self, cause: QuorateError) -> OutcomeUnknownError:
        return OutcomeUnknownError(self._method, cause, self._entry_id, self.member, self._remedy)

    def _attempt(self, screening: Screening, node: Endpoint, end: float, deadline: float) -> Any:
        if self._is_abandoned:
            raise StopError(QuorateError("the write was abandoned"))
        probes, self._probes = self._probes, True
        member = node.member(end) if self._repeatable else None
        if self.member not in (None, member):
            raise UnsuitableNodeError(f"it is not a node of the member {self.member!r}")
        if probes:
            node.call(_PROBE, {}, end)
        screening.check(node, self._method, self._params, end)
        if member and self._numbered_by not in (None, member):
            raise StopError(OtherMemberError(f"it is not a node of the member {self._numbered_by!r}"))
        try:
            # A write that no other node may repeat can as well wait until the deadline.
            result = node.call(self._method, self._params, end if member else deadline, lean=self._lean)
        except QuorateError as failure:
            if may_have_run(failure):
                self.ambiguous, self.member = failure, member
            elif seconds := backlog_seconds(failure):
                raise BacklogError(failure, seconds) from None
            if is_about_the_write(failure) or (self.ambiguous and not member):
                raise StopError(failure) from None
            raise
        self.member = member
        return result
