"""Connects to whichever address of a host answers first (RFC 8305, section 5).

httpx tries the addresses one after the other, and lets a silent one take the whole timeout.
"""

import socket
import time
from collections.abc import Callable
from concurrent.futures import FIRST_COMPLETED, Future, wait
from functools import partial
from typing import Any

import httpx

from quorate._background import in_background

_HEAD_START_SECONDS = 0.25


def race_addresses(transport: httpx.HTTPTransport) -> None:
    """Changes how a transport connects. httpx has no public way to give it a network backend."""
    backend: Any = transport._pool._network_backend
    connect = backend.connect_tcp

    def connect_tcp(host: str, port: int, timeout: float, **options: Any) -> Any:
        end = time.monotonic() + timeout
        return _race(
            _addresses(host, port),
            lambda address: connect(address, port, timeout=max(0.001, end - time.monotonic()), **options),
        )

    backend.connect_tcp = connect_tcp


def _addresses(host: str, port: int) -> list[str]:
    try:
        found = [entry[4] for entry in socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)]
    except OSError as failure:
        raise httpx.ConnectError(str(failure)) from failure
    # A link-local address of IPv6 needs its zone.
    return [f"{at[0]}%{at[3]}" if len(at) == 4 and at[3] else str(at[0]) for at in found]


def _race(addresses: list[str], connect: Callable[[str], Any]) -> Any:
    """Returns the first stream that is connected, or raises the failure of the first address."""
    attempts: list[Future[Any]] = []
    while True:
        pending = [attempt for attempt in attempts if not attempt.done()]
        if winner := next((attempt for attempt in attempts if _has_connected(attempt)), None):
            for loser in attempts:
                if loser is not winner:
                    loser.add_done_callback(_close)
            return winner.result()
        if len(attempts) < len(addresses):
            attempts.append(in_background(partial(connect, addresses[len(attempts)])))
            wait([*pending, attempts[-1]], _HEAD_START_SECONDS, FIRST_COMPLETED)
        elif pending:
            wait(pending, None, FIRST_COMPLETED)
        else:
            return attempts[0].result()


def _has_connected(attempt: Future[Any]) -> bool:
    return attempt.done() and attempt.exception() is None


def _close(attempt: Future[Any]) -> None:
    if _has_connected(attempt):
        attempt.result().close()
