"""The variables that name a proxy."""

import httpx
import pytest

import quorate
from fake_chain import LOG, Chain, Clients
from quorate._proxy import proxy_for
from servers import Serve, http, unreachable

NO_PROXY = "10.0.0.0/8, 192.0.2.7,fd00::/8,[2001:db8::1],example.org,.example.net,*.example.com"
DIRECT = ["10.1.2.3", "192.0.2.7", "[fd00::7]", "[2001:db8:0::1]", "example.org", "a.EXAMPLE.org.", "example.net"]
THIS_MACHINE = ["LocalHost", "127.0.0.2", "[::1]", "0.0.0.0"]
PROXIED = ["11.1.2.3", "192.0.2.70", "[fe00::7]", "anexample.org"]


@pytest.fixture(autouse=True)
def _without_variables(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("http_proxy", "https_proxy", "no_proxy"):
        monkeypatch.setenv(name, "")
        monkeypatch.setenv(name.upper(), "")


@pytest.mark.parametrize("host", [*DIRECT, "a.example.com", *THIS_MACHINE, *PROXIED])
def test_no_proxy_covers_names_addresses_and_ranges(host: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HTTPS_PROXY", "proxy")
    monkeypatch.setenv("NO_PROXY", NO_PROXY)
    assert (proxy_for(httpx.URL(f"https://{host}:9944")) is not None) == (host in PROXIED)


@pytest.mark.parametrize(("value", "url"), [("[fd00::1]", "http://[fd00::1]:1080"), ("proxy:80", "http://proxy")])
def test_the_lower_case_variables_take_precedence(value: str, url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HTTP_PROXY", "upper")
    monkeypatch.setenv("NO_PROXY", "other,*")
    assert proxy_for(httpx.URL("http://node.invalid")) is None
    monkeypatch.setenv("http_proxy", value)
    monkeypatch.setenv("no_proxy", "other")
    proxy = proxy_for(httpx.URL("http://node.invalid"))
    assert proxy and proxy.url == url


@pytest.mark.parametrize("value", ["socks5://u:s3cret@proxy", "https://proxy", "proxy:99999", "http://u:s3cret@[::"])
def test_a_proxy_that_cannot_be_used_is_an_error(
    value: str, monkeypatch: pytest.MonkeyPatch, serve: Serve, connect: Clients
) -> None:
    monkeypatch.setenv("HTTP_PROXY", value)
    with pytest.raises(ValueError, match="HTTP_PROXY must have the form") as raised:
        connect("http://node.invalid")
    assert "s3cret" not in str(raised.value) and raised.value.__context__ is None
    assert connect(serve(Chain("a").node())).log(LOG).read().newest == 1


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
