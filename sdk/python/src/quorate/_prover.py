"""Fetches receipts, and accepts only recent ones."""

import threading
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from google.protobuf.message import Message

from quorate._answers import other_chain, required, required_bytes
from quorate._claims import Claim, Transaction
from quorate._encoding import decode
from quorate._endpoint import Endpoint
from quorate._errors import UnsupportedReceiptError, VerificationError, require
from quorate._failover import Nodes
from quorate._finality import OtherChainError
from quorate._process import PerProcess
from quorate._proto.chain_pb2 import Operation, OperationResult
from quorate._verifier import Verifier


class Prover:
    """Thread-safe. `height` is that of the latest block that was proven, or at first of the trusted block."""

    def __init__(self, nodes: Nodes, verifier: Verifier, trusted_block: str | None, max_age: float) -> None:
        self.nodes = nodes
        self.verifier = verifier
        self.height = int(trusted_block.partition(":")[0]) if trusted_block else 0
        self._origin = {"from": self.height} if trusted_block else {}
        self._max_age = max_age
        self._lock = PerProcess(threading.Lock)

    def prove[C: Claim](
        self,
        node: Endpoint,
        end: float,
        params: Mapping[str, object],
        verify: Callable[[bytes], C],
        lowest: int | None = None,
    ) -> C:
        """Returns a claim under a block that is recent, and not below `lowest`, which is `height` by default."""
        lowest, began = self.height if lowest is None else lowest, time.time()
        # The first request demands no height of this client's: a node of another chain would only answer STALE.
        claim = self._fetch(node, end, params, verify)
        if claim.block.height < lowest:
            claim = self._fetch(node, end, {**params, "minHeight": lowest}, verify)
        block = claim.block
        require(block.height >= lowest, "height", f"it is of block {block.height}, and must be of {lowest} or later")
        age = began - block.time_millis / 1000
        require(age <= self._max_age, "age", f"by this machine's clock it is {age:.0f} s old, which exceeds max_age")
        with self._lock.get():
            self.height = max(self.height, block.height)
        return claim

    def prove_calls[C: Message, R: Message, S, T](
        self,
        answer: object,
        module: str,
        kinds: tuple[type[C], type[R]],
        wanted: Sequence[S],
        steps: Callable[[C, R], Iterable[tuple[S, T]]],
        after: int,
        deadline: float,
    ) -> tuple[Transaction, list[T]]:
        """Proves that the transaction of a write's answer took the wanted steps in a block above `after`.

        `kinds` are the module's call and result, and `steps` divides such a pair into steps with their outcomes.
        """
        transaction_id = required_bytes(answer, "txId", 32).hex()
        params = {"tx": transaction_id, "content": True, "minHeight": required(answer, "height", int)}

        def verify(receipt: bytes) -> Transaction:
            return self.verifier.verify_transaction(receipt, transaction_id, content=True)

        def attempt(node: Endpoint, end: float) -> tuple[Transaction, list[T]]:
            transaction = self.prove(node, end, params, verify, after + 1)
            outcomes: list[T] = []
            # consistency.md, Shared transactions: it may also have the calls of others.
            for call, result in _calls(transaction, module, *kinds):
                for step, outcome in steps(call, result):
                    if step == wanted[len(outcomes)]:
                        outcomes.append(outcome)
                    if len(outcomes) == len(wanted):
                        return transaction, outcomes
            raise VerificationError("claim", "the transaction has failed, or has not made this call")

        return self.nodes.run(deadline, attempt)

    def prove_call[R: Message](
        self, answer: object, module: str, call: Message, kind: type[R], after: int, deadline: float
    ) -> tuple[Transaction, R]:
        """Like `prove_calls`, for exactly this call."""
        kinds = (type(call), kind)
        transaction, results = self.prove_calls(answer, module, kinds, [call], lambda c, r: [(c, r)], after, deadline)
        return transaction, results[0]

    def _fetch[C: Claim](
        self, node: Endpoint, end: float, params: Mapping[str, object], verify: Callable[[bytes], C]
    ) -> C:
        self.nodes.screening.check(node, "chain.receipt", params, end)
        receipt = required_bytes(node.call("chain.receipt", {**params, **self._origin}, end), "receipt")
        try:
            return verify(receipt)
        except OtherChainError as refusal:
            raise other_chain(refusal.chain_id, self.verifier.genesis.chain_id) from refusal
        except UnsupportedReceiptError:
            raise VerificationError("claim", "it is about a decision, or is no receipt") from None


def _calls[C: Message, R: Message](
    transaction: Transaction, module: str, call_kind: type[C], result_kind: type[R]
) -> Iterator[tuple[C, R]]:
    """The canonical calls of one module, with their results. A failed transaction has none."""
    operations = transaction.content.operations if transaction.content else ()
    for made, encoded in zip(operations, transaction.results, strict=False):
        operation, outer = decode(Operation, made), decode(OperationResult, encoded)
        if operation is not None and outer is not None and operation == Operation(module=module, call=operation.call):
            call, result = decode(call_kind, operation.call), decode(result_kind, outer.result)
            if call is not None and result is not None:
                yield call, result
