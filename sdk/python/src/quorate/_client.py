"""The client, which ties the nodes to a verifier."""

import codecs
import json
import os
import ssl
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any, Self

from quorate import _arguments
from quorate._endpoint import Endpoint, Node
from quorate._failover import Nodes
from quorate._genesis import Genesis
from quorate._hosts import require_safe_for_token
from quorate._log import Log
from quorate._numbering import TemporaryProducers
from quorate._process import PerProcess
from quorate._prover import Prover
from quorate._retries import SAFE_METHODS, SIGNED_METHODS
from quorate._store import Store
from quorate._text import trimmed
from quorate._verifier import Verifier
from quorate._write import Write


class Client:
    """A client of one chain, which does not believe its nodes. Thread-safe. Close it, or use it in a `with` statement.

    A forked process can use the client of its parent, and opens connections of its own.

    Every entry, end of a log and value that it returns is proven for a block that is at most `max_age` old, and not
    below one that it had proven before the call. Within these bounds, a node can choose the block.

    The client stays with one node until that fails, and then tries the next. The `timeout` of a call is in seconds, and
    covers all its attempts and proofs. If the whole chain is overloaded, a write waits for as long as its node says,
    and is then repeated there. If no node succeeds, a call raises one of these:

    - `UnavailableError`, if the nodes are unreachable, stale or overloaded;
    - `NoNodeError` or `ProtocolError` at once, if no node has ever answered this client and no URL leads to one;
    - `VerificationError`, if a node has sent a bad proof;
    - `ChainChangedError`, if all nodes that answer are on another chain;
    - `RpcError`, `AccessError` or `ProtocolError`, if the call was refused;
    - `OutcomeUnknownError` in place of all these, if a write may have taken effect.
    """

    def __init__(
        self,
        genesis: Genesis | str | os.PathLike[str],
        nodes: str | Node | Iterable[str | Node],
        *,
        token: str | Callable[[], str] | None = None,
        token_file: str | os.PathLike[str] | None = None,
        ca_file: str | os.PathLike[str] | None = None,
        trusted_network: bool = False,
        trusted_block: str | None = None,
        timeout: float = 30,
        max_age: float = 300,
    ) -> None:
        """Creates a client, and sends nothing yet.

        Raises the errors of `Verifier`, and `ValueError` for a bad proxy or a token that would be sent unencrypted.

        Args:
            genesis: the genesis, or the path of its file.
            nodes: one or more nodes, in the order of preference.
            token: the token for the nodes that are given as URLs. A `Node` has only its own. A function is called
                for each request, on any thread, and should keep a token until shortly before that expires.
            token_file: in place of `token`, a file that is read again for each request.
            ca_file: the certificates, in PEM, of the authorities to trust in place of the system's.
            trusted_network: allows tokens for `http://` URLs outside loopback, as does the environment variable
                `QUORATE_CLIENT_TRUSTED_NETWORK=true`.
            trusted_block: a block that is known to be final, as `HEIGHT:ID`. Proofs then begin there.
            timeout: the default timeout of a call, in seconds.
            max_age: how old a proven block may be, in seconds. It must cover the block interval and the clock's error.
        """
        given = [nodes] if isinstance(nodes, str | Node) else list(_arguments.of_type("nodes", nodes, str, Iterable))
        if not given:
            raise ValueError("give the URL of at least one node")
        listed = [node if isinstance(node, Node) else Node(node, token=token, token_file=token_file) for node in given]
        _arguments.of_type("trusted_network", trusted_network, bool)
        for node in listed:
            if node.token is not None or node.token_file is not None:
                require_safe_for_token(node.url, trusted_network)
        _arguments.seconds("timeout", timeout)
        _arguments.seconds("max_age", max_age)
        verifier = Verifier(genesis, trusted_block)
        tls = _tls(ca_file, listed)
        self._nodes = Nodes([Endpoint(node, verifier.genesis.chain_id, tls) for node in listed], timeout)
        self._prover = Prover(self._nodes, verifier, trusted_block and trimmed(trusted_block), max_age)
        self._producers = PerProcess(TemporaryProducers)
        self.store = Store(self._prover)
        """The key-value store."""

    def log(self, name: str) -> Log:
        """Returns the log with the full name `MEMBER/NAME`, `MEMBER/+NAME` or `@NAME`, and sends nothing."""
        return Log(self._prover, self._producers, name)

    def call(self, method: str, params: Mapping[str, object] | None = None, *, timeout: float | None = None) -> Any:
        """Calls any method of rpc.md with parameters by name, and returns its result as JSON, **without proof**.

        - The reads among `log.*`, and `kv.list`, `kv.watch`, `chain.head` and `chain.receipt` are repeated at any node.
        - The writes among `log.*`, and `kv.put` and `kv.delete` are repeated only if nothing was sent.
        - Every other method is sent once, to the client's first node.

        Except in the first case, a call that may have taken effect ends with `OutcomeUnknownError`.
        """
        named = {} if params is None else _arguments.of_type("params", params, Mapping)
        try:
            json.dumps(dict(named), allow_nan=False)
        except (TypeError, ValueError) as error:
            raise type(error)(f"params must be JSON, with bytes in hex: {error}") from None
        deadline = self._nodes.deadline(timeout)
        if _arguments.of_type("method", method, str) in SAFE_METHODS:
            return self._nodes.read(method, named, deadline)
        if method in SIGNED_METHODS:
            return Write(method, named, lean=False).send(self._nodes, deadline)
        return self._nodes.once(method, named, deadline)

    def close(self) -> None:
        """Closes the connections, and ends the followers and the calls of all threads."""
        self._nodes.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


def _tls(ca_file: str | os.PathLike[str] | None, nodes: list[Node]) -> ssl.SSLContext:
    if ca_file is not None:
        try:
            return ssl.create_default_context(cafile=_arguments.path("ca_file", ca_file))
        except OSError as error:
            is_utf16 = isinstance(error, ssl.SSLError) and os.path.isfile(ca_file) and _is_utf16(Path(ca_file))
            reason = "it is encoded in UTF-16: save it as UTF-8" if is_utf16 else error.strerror
            error.strerror = f"cannot read certificates in PEM from the ca_file {os.fspath(ca_file)}: {reason}"
            raise
    # Loading the system's authorities is slow. A context without any refuses every certificate.
    needs_tls = any(node.url.lower().startswith("https:") for node in nodes)
    return ssl.create_default_context() if needs_tls else ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)


def _is_utf16(file: Path) -> bool:
    return file.read_bytes().startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
