"""The key-value store."""

from quorate import _arguments
from quorate._claims import KeyState, Transaction
from quorate._endpoint import Endpoint
from quorate._proto import kv_pb2
from quorate._prover import Prover
from quorate._write import Write

_MAX_VALUE_BYTES = 32_768


class Store:
    """The key-value store, as `Client.store` gives it. Thread-safe.

    A key has the form `MEMBER/NAME`. A value has up to 32 KiB, and text is stored as UTF-8. `Client` describes
    `timeout` and the errors that all calls share.

    A write returns its transaction, which is proven to have made exactly this call, with its condition, in a recent
    block that is later than all that the client had proven before. Nothing proves who signed it, and a refusal, such as
    `ValueMismatchError`, is only the node's word. A write that may have reached a node is never repeated, and ends with
    `OutcomeUnknownError` if its answer is lost or cannot be proven.
    """

    def __init__(self, prover: Prover) -> None:
        self._prover = prover

    def get(self, key: str, *, timeout: float | None = None) -> KeyState:
        """Returns the proven state of a key, whose `value` is None if the key is absent."""
        prover, params = self._prover, {"key": _arguments.key(key)}

        def attempt(node: Endpoint, end: float) -> KeyState:
            return prover.prove(node, end, params, lambda receipt: prover.verifier.verify_key(receipt, key))

        return prover.nodes.run(prover.nodes.deadline(timeout), attempt)

    def put(
        self,
        key: str,
        value: bytes | str,
        *,
        if_absent: bool = False,
        if_value: bytes | str | None = None,
        timeout: float | None = None,
    ) -> Transaction:
        """Sets the value of a key. Raises `ValueMismatchError` if the one condition that you may give does not hold."""
        put = kv_pb2.Put(key=_arguments.key(key), value=_arguments.content("value", value, _MAX_VALUE_BYTES))
        params: dict[str, object] = {"key": key, "valueHex": put.value}
        if _arguments.of_type("if_absent", if_absent, bool) and if_value is not None:
            raise ValueError("give either if_absent or if_value, not both")
        if if_absent:
            params["ifAbsent"] = put.if_absent = True
        if if_value is not None:
            put.if_value = _arguments.content("if_value", if_value, _MAX_VALUE_BYTES)
            params["ifValueHex"] = put.if_value
        return self._write(Write("kv.put", params), kv_pb2.Call(put=put), timeout)

    def delete(self, key: str, *, if_value: bytes | str | None = None, timeout: float | None = None) -> Transaction:
        """Deletes a key. Raises `ValueMismatchError`, or `RpcError` with the reason `NO_SUCH_KEY` if it is absent."""
        delete = kv_pb2.Delete(key=_arguments.key(key))
        params: dict[str, object] = {"key": key}
        if if_value is not None:
            delete.if_value = _arguments.content("if_value", if_value, _MAX_VALUE_BYTES)
            params["ifValueHex"] = delete.if_value
        return self._write(Write("kv.delete", params), kv_pb2.Call(delete=delete), timeout)

    def _write(self, write: Write, call: kv_pb2.Call, timeout: float | None) -> Transaction:
        deadline, height = self._prover.nodes.deadline(timeout), self._prover.height
        answer = write.send(self._prover.nodes, deadline)
        with write.proving():
            return self._prover.prove_call(answer, "kv", call, kv_pb2.Result, height, deadline)[0]
