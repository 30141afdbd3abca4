"""Requests through a proxy. test_shared_cases.py has the choice of the route."""

import pytest

import quorate
from fake_chain import LOG, Chain, Clients
from servers import Serve, http, unreachable

NO_PROXY = "10.0.0.0/8, 192.0.2.7,fd00::/8,[2001:db8::1],example.org,.example.net,*.example.com"


@pytest.fixture(autouse=True)
def _without_variables(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("http_proxy", "https_proxy", "no_proxy"):
        monkeypatch.setenv(name, "")
        monkeypatch.setenv(name.upper(), "")


def test_a_proxy_forwards_requests_and_is_named_in_errors(
    monkeypatch: pytest.MonkeyPatch, serve: Serve, connect: Clients
) -> None:
    proxy = serve(Chain("a").node())
    monkeypatch.setenv("HTTP_PROXY", proxy.url.replace("//", "//u:s3cret@"))
    monkeypatch.setenv("NO_PROXY", NO_PROXY)
    monkeypatch.setenv("ALL_PROXY", "socks5://127.0.0.1")
    log = connect("http://node.invalid").log(LOG)
    assert log.read().newest == 1 and proxy.paths[0].startswith("http://node.invalid/")
    proxy.answer = lambda *_: http(407)
    with pytest.raises(quorate.AccessError, match=r"through the proxy 127\.0\.0\.1:.* password"):
        log.read()
    monkeypatch.setenv("HTTPS_PROXY", unreachable())
    with pytest.raises(quorate.NoNodeError, match="through the proxy"):
        connect("https://node.invalid").log(LOG).read()
