"""The proxy that the environment names for a node (rpc-access.md, Outgoing proxy).

httpx does not read the variables itself, because it ignores the ranges in NO_PROXY, and fails on some of its entries.
"""

import ipaddress
import os
import urllib.parse
import urllib.request
from contextlib import suppress

import httpx

_THIS_MACHINE = "localhost,127.0.0.0/8,::1,0.0.0.0,::"
_DEFAULT_PORT = 1080


def proxy_for(url: httpx.URL) -> httpx.Proxy | None:
    """Raises `ValueError` for a proxy that cannot be used, since a direct connection might break the site's rules."""
    name, value = _variable(f"{url.scheme}_proxy")
    if not value or _is_exempt(url.raw_host.decode().removesuffix(".")):
        return None
    if name == "HTTP_PROXY" and "REQUEST_METHOD" in os.environ:
        raise ValueError("a request can set HTTP_PROXY in a CGI program, so use http_proxy")
    with suppress(ValueError, httpx.InvalidURL):
        text = value if "://" in value else f"http://{value}"
        parts = urllib.parse.urlsplit(text)  # unlike httpx, it tells port 80 from none, and checks the range
        if parts.scheme == "http" and parts.hostname and parts.port != 0 and parts.path in ("", "/"):
            return httpx.Proxy(httpx.URL(text).copy_with(port=parts.port or _DEFAULT_PORT))
    # The message omits the value, which may contain a password.
    raise ValueError(
        f"{name} must have the form http://[USER:PASSWORD@]HOST:PORT, since proxies with SOCKS or TLS are not "
        f"supported: change it, or add {url.host} to NO_PROXY"
    )


def _variable(lower: str) -> tuple[str, str]:
    name = lower if os.environ.get(lower, "").strip() else lower.upper()
    return name, os.environ.get(name, "").strip()


def _is_exempt(host: str) -> bool:
    listed = f"{_THIS_MACHINE},{_variable('no_proxy')[1]}".replace(",", " ").split()
    entries = [entry.removeprefix("*.").strip(".[]") for entry in listed]
    if "*" in entries:
        return True
    try:
        address = ipaddress.ip_address(host)
    except ValueError:
        return bool(urllib.request.proxy_bypass_environment(host, {"no": ",".join(entries)}))  # type: ignore[attr-defined]
    for entry in entries:
        with suppress(ValueError):  # it is a name
            if address in ipaddress.ip_network(entry, strict=False):
                return True
    return False
