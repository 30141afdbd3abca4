"""A name with several addresses."""

import socket
import ssl
from contextlib import ExitStack
from typing import Any

import httpx
import pytest

from fake_chain import LOG, Chain, Clients
from quorate._connections import Connections
from servers import Serve


def resolve(monkeypatch: pytest.MonkeyPatch, *addresses: str) -> None:
    look_up = socket.getaddrinfo

    def getaddrinfo(host: str, *rest: Any, **options: Any) -> list[Any]:
        hosts = addresses if host == "localhost" else [host]
        return [entry for each in hosts for entry in look_up(each, *rest, **options)]

    monkeypatch.setattr(socket, "getaddrinfo", getaddrinfo)


@pytest.mark.parametrize("proxied", [False, True])
def test_silent_addresses_leave_time_for_the_others(
    proxied: bool, serve: Serve, connect: Clients, cleanup: ExitStack, monkeypatch: pytest.MonkeyPatch
) -> None:
    port = serve(Chain("a").node()).server_address[1]
    for silent in ("127.0.0.2", "127.0.0.3"):
        # Linux drops the packets for a socket whose backlog is full.
        cleanup.enter_context(socket.create_server((silent, port), backlog=0))
        cleanup.enter_context(socket.create_connection((silent, port)))
    resolve(monkeypatch, "127.0.0.2", "127.0.0.3", "127.0.0.4", "127.0.0.1")
    url = f"http://localhost:{port}"
    if proxied:
        monkeypatch.setenv("http_proxy", url)
        monkeypatch.setenv("no_proxy", "other.example")
        url = "http://node.example"

    assert connect(url).log(LOG).read(timeout=20).newest == 1


def test_a_name_is_unreachable_if_every_address_refuses(serve: Serve, monkeypatch: pytest.MonkeyPatch) -> None:
    port = serve(Chain("a").node()).server_address[1]
    resolve(monkeypatch, "127.0.0.2", "127.0.0.3")
    pool = Connections(ssl.create_default_context(), None).pool

    with pytest.raises(httpx.ConnectError, match="refused"):
        pool.http.post(f"http://localhost:{port}", timeout=60)
