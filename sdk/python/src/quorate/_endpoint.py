"""JSON-RPC over HTTP with one node."""

import base64
import json
import os
import queue
import re
import secrets
import ssl
import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import KW_ONLY, dataclass, field
from typing import Any

import httpx

from quorate import _arguments
from quorate._answers import BASE64, find, optional, require_chain, required
from quorate._connections import Connections
from quorate._errors import AccessError, ProtocolError, QuorateError, RpcError, TermsChangedError, ValueMismatchError
from quorate._form import MAX_RECEIPT_BYTES
from quorate._hosts import is_ambiguous
from quorate._process import PerProcess
from quorate._proxy import proxy_for
from quorate._text import token_in, trimmed
from quorate._token import token_source

MAX_RESPONSE_BYTES = 2 * MAX_RECEIPT_BYTES + 65_536  # the longest receipt, in hex
# Parsing takes up to 200 bytes for each value, however short its text is.
_MAX_VALUES = 500_000
INVALID_PARAMS = -32602
_HEADERS = {"Content-Type": "application/json", "Accept-Encoding": "identity"}
_TYPED_ERRORS = {"VALUE_MISMATCH": ValueMismatchError, "TERMS_CHANGED": TermsChangedError}
_BEFORE_SENDING = (httpx.ConnectError, httpx.ConnectTimeout, httpx.ProxyError)
_REFUSALS = {401: "check the token", 403: "check the node's --rpc-hosts", 407: "check the proxy's user and password"}

# Each request has its own thread, which keeps the request's `end` here.
_request = threading.local()

# The status and the body of a response, or why there is none.
_Outcome = tuple[int, bytes] | Exception


@dataclass(frozen=True)
class Node:
    """The URL of a node, with its own token: the text, or a function or a file that gives it for each request."""

    url: str
    _: KW_ONLY
    token: str | Callable[[], str] | None = field(default=None, repr=False)
    token_file: str | os.PathLike[str] | None = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "url", trimmed(_arguments.of_type("a node's URL", self.url, str)))
        try:
            url = httpx.URL(self.url)
            has_address = (
                bool(url.host) and not is_ambiguous(url.host) and (url.port is None or 1 <= url.port <= 65_535)
            )
        except httpx.InvalidURL, UnicodeError:
            url, has_address = httpx.URL(), False
        # The message omits the URL, which may contain a secret.
        if url.scheme not in ("http", "https") or not has_address or url.userinfo or re.search(r"[?#\s]", self.url):
            raise ValueError(
                "a node's URL must be like http://HOST:PORT or https://HOST:PORT, with a name or a full IP address, "
                "a port from 1 to 65535, and without a user name, password or query"
            )
        if self.token_file is not None:
            _arguments.path("token_file", self.token_file)
        if self.token is not None and self.token_file is not None:
            raise ValueError("give either token or token_file, not both")
        if self.token is not None and not callable(self.token):
            object.__setattr__(self, "token", token_in(_arguments.of_type("token", self.token, str)))


class NoAnswerError(QuorateError):
    """The node is unreachable or silent. `sent` says whether it may have received the request."""

    def __init__(self, reason: str, sent: bool) -> None:
        super().__init__(reason)
        self.sent = sent


class NotANodeError(NoAnswerError):
    """Something has shown that no node is at the URL. `status` is that of HTTP, if a web server has answered."""

    def __init__(self, reason: str, sent: bool, status: int | None = None) -> None:
        super().__init__(reason, sent)
        self.status = status


class TooLargeError(ProtocolError):
    """A proxy has refused the request for its size."""


class Endpoint:
    """Thread-safe. Each `end` is a time of `time.monotonic`."""

    def __init__(self, node: Node, chain_id: str, tls: ssl.SSLContext) -> None:
        self.url = node.url
        self._token = token_source(node.token, node.token_file)
        self._chain_id = chain_id
        self._member: str | None = None
        self._reads_base64 = True
        self._waiting: PerProcess[set[queue.SimpleQueue[_Outcome]]] = PerProcess(set)
        proxy = proxy_for(httpx.URL(node.url))
        self._connections = PerProcess(lambda: Connections(tls, proxy))
        self.name = f"{node.url} through the proxy {proxy.url.netloc.decode()}" if proxy else node.url
        self.has_answered = False

    def member(self, end: float) -> str | None:
        """The member whose keys the node holds, by the node's own word."""
        self._member = self._member or optional(self.call("system.identity", {}, end), "member", str)
        return self._member

    def call(self, method: str, params: Mapping[str, object], end: float, *, lean: bool = True) -> Any:
        """The parameters may contain bytes. Only a `lean` answer may have bytes in base64."""
        if self._reads_base64:
            try:
                return self._call(method, params, end, lean, _shortest)
            except RpcError as error:
                # compatibility.md: a node of 0.7.0 reads only hexadecimal, and has done nothing.
                if not (lean and error.code == INVALID_PARAMS and "hexadecimal digits, two per byte" in error.args[0]):
                    raise
                self._reads_base64 = False
        return self._call(method, params, end, lean, bytes.hex)

    def _call(
        self, method: str, params: Mapping[str, object], end: float, lean: bool, as_text: Callable[[bytes], str]
    ) -> Any:
        request_id = secrets.token_hex(8)
        envelope = {"jsonrpc": "2.0", "id": request_id, "method": method, "params": dict(params)}
        request = json.dumps(envelope, allow_nan=False, separators=(",", ":"), default=as_text)
        token = self._token()
        outcome = self._exchange(request.encode(), token, end, lean)
        if isinstance(outcome, Exception):
            # What has cut one connection has probably cut all, and each would cost a call its time.
            self._connections.get().renew()
            if isinstance(outcome, QuorateError):
                raise outcome
            reason = _printable(str(outcome).rstrip(".") or type(outcome).__name__, token)
            sent = not isinstance(outcome, _BEFORE_SENDING)
            if not sent and "CERTIFICATE_VERIFY_FAILED" in reason:
                remedy = "check ca_file, and that the URL has the node's host and RPC port"
                raise AccessError(f"the certificate of {self.name} is not trusted: {remedy} ({reason})")
            raise (NoAnswerError if isinstance(outcome, httpx.TimeoutException) else NotANodeError)(reason, sent)
        return self._result(*outcome, request_id, token)

    def close(self) -> None:
        self._connections.get().pool.http.close()
        for waiting in self._waiting.get().copy():
            waiting.put(NoAnswerError("the client was closed", sent=True))

    def _exchange(self, request: bytes, token: str | None, end: float, lean: bool) -> _Outcome:
        """Uses a thread, because the timeouts of httpx bound neither a name's resolution nor a trickling response."""
        left = end - time.monotonic()
        if left <= 0:
            return NoAnswerError("no time was left to ask it", sent=False)
        outcome: queue.SimpleQueue[_Outcome] = queue.SimpleQueue()
        self._waiting.get().add(outcome)
        try:
            threading.Thread(
                target=lambda: outcome.put(self._post(request, token, left, end, lean)), daemon=True
            ).start()
            return outcome.get(timeout=left)
        except queue.Empty:
            return NoAnswerError(f"no answer within {left:.1f} s", sent=True)
        finally:
            self._waiting.get().discard(outcome)

    def _post(self, request: bytes, token: str | None, seconds: float, end: float, lean: bool) -> _Outcome:
        headers = {**_HEADERS, "Authorization": f"Bearer {token}"} if token else _HEADERS
        # A connection that fails before the deadline shows that nothing was sent.
        timeout = httpx.Timeout(seconds, connect=0.9 * seconds)
        # rpc.md, Timeouts, Naming the chain and Lean answers
        url = f"{self.url}?timeoutMillis={int(1000 * seconds)}&chainId={self._chain_id}"
        url += "&lean=true&bytes=base64" if lean else ""
        body = bytearray()
        _request.end = end
        pool = self._connections.get().pool
        try:
            with pool.http.stream(
                "POST", url, content=request, headers=headers, timeout=timeout, extensions={"trace": _bound_reads}
            ) as response:
                for chunk in response.iter_raw():
                    body += chunk
                    if len(body) > MAX_RESPONSE_BYTES:
                        return ProtocolError(f"{self.url} sent more than {MAX_RESPONSE_BYTES} bytes: use another node")
                return response.status_code, bytes(body)
        except Exception as failure:
            return failure

    def _result(self, status: int, body: bytes, request_id: str, token: str | None) -> Any:
        if sum(map(body.count, (b",", b"[", b"{"))) > _MAX_VALUES:
            raise ProtocolError(f"{self.url} sent more than {_MAX_VALUES} values: use another node")
        try:
            response = json.loads(body)
        except ValueError, RecursionError:
            response = None
        if remedy := _REFUSALS.get(status):
            raise AccessError(f"{self.name} refused the request with HTTP {status}: {remedy}")
        error = find(response, "error")
        is_error = type(find(error, "code")) is int
        if not is_error and not (status == 200 and isinstance(response, dict) and "result" in response):
            raise self._without_answer(status)
        self.has_answered = True
        # A node that refuses a request without reading it names no id.
        if find(response, "id") not in (None, request_id):
            raise ProtocolError(f"{self.url} sent the answer to another request: check any proxy in front of the node")
        require_chain(response, self._chain_id)
        if is_error:
            data = optional(error, "data", dict) or {}
            kind = _TYPED_ERRORS.get(str(data.get("code")), RpcError)
            raise kind(error["code"], _printable(required(error, "message", str), token), data)
        return response["result"]

    def _without_answer(self, status: int) -> QuorateError:
        if status == 413:
            return TooLargeError(f"{self.name} refused the request with HTTP 413: let its proxy accept 1 MiB")
        if status in (408, 429) or (status >= 500 and status != 501):
            return NoAnswerError(f"HTTP {status}", sent=True)
        return NotANodeError(f"HTTP {status} without a JSON-RPC response", status < 300, status)


def _shortest(value: bytes) -> str:
    return value.hex() if len(value) <= 32 else BASE64 + base64.b64encode(value).decode()


def _bound_reads(event: str, details: Mapping[str, Any]) -> None:
    """Makes a new connection stop reading when its request ends, since httpx skips any number of interim responses."""
    if event.endswith((".connect_tcp.complete", ".start_tls.complete")):
        stream = details["return_value"]
        read = stream.read

        def read_in_time(max_bytes: int, timeout: float | None = None) -> Any:
            if time.monotonic() > _request.end:
                raise NoAnswerError("no answer within the timeout", sent=True)
            return read(max_bytes, timeout)

        stream.read = read_in_time


def _printable(text: str, token: str | None) -> str:
    """A node's text goes into errors and logs, so it must neither repeat the token nor control a terminal."""
    redacted = text.replace(token, "[token]") if token else text
    return "".join(character if character.isprintable() else " " for character in redacted[:1000])
