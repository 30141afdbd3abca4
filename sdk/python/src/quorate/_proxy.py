"""The proxy that the environment names for a node (rpc-access.md, Outgoing proxy).

The libraries do not read the variables, because each ignores some forms of NO_PROXY, and would then use the proxy.
"""

import os
import re
from contextlib import suppress
from ipaddress import ip_network
from urllib.parse import unquote

import httpx

from quorate._hosts import address_of, is_ambiguous

_THIS_MACHINE = "localhost,127.0.0.0/8,::1,0.0.0.0,::"
_DEFAULT_PORT = 1080
_VALUE = re.compile(
    r"(?ai)(?:http://|(?!\w+://))(?:((?:[^%]|%[0-9a-f]{2})*)@)?([\w.-]+|\[[0-9a-f:.]+])(?::(\d{1,5}))?/?"
)
_WITH_PORT = re.compile(r"(?a)(\[.*]|[^:/]+):(\d{1,5})")
_NAME = re.compile(r"(?a)(?:\*?\.)?([\w-]+(?:\.[\w-]+)*)\.?")
_RANGE = re.compile(r"(?a)(?:\[([^/]+)]|([^/]+))(?:/(\d{1,3}))?")


def proxy_for(url: httpx.URL) -> httpx.Proxy | None:
    """Raises `ValueError` for a proxy that cannot be used, since a direct connection might break the site's rules."""
    name, value = _variable(f"{url.scheme}_proxy")
    if not value or _is_exempt(url):
        return None
    if name == "HTTP_PROXY" and os.environ.get("REQUEST_METHOD"):
        raise ValueError("a request can set HTTP_PROXY in a CGI program, so use http_proxy")
    if (parts := _VALUE.fullmatch(value)) and 1 <= (port := int(parts[3] or _DEFAULT_PORT)) <= 65_535:
        user, _, password = (parts[1] or "").partition(":")
        with suppress(httpx.InvalidURL):
            return httpx.Proxy(
                f"http://{parts[2]}:{port}", auth=(unquote(user), unquote(password)) if parts[1] else None
            )
    # The message omits the value, which may contain a password.
    raise ValueError(
        f"{name} must have the form http://[USER:PASSWORD@]HOST:PORT, since proxies with SOCKS or TLS are not "
        f"supported: change it, or add {url.host} to NO_PROXY"
    )


def _variable(lower: str) -> tuple[str, str]:
    name = lower if os.environ.get(lower, "").strip() else lower.upper()
    return name, os.environ.get(name, "").strip()


def _is_exempt(url: httpx.URL) -> bool:
    name, listed = _variable("no_proxy")
    host = url.raw_host.decode().removesuffix(".")
    port = url.port or (443 if url.scheme == "https" else 80)
    verdicts = {entry: _covers(entry, host, port) for entry in f"{_THIS_MACHINE},{listed}".replace(",", " ").split()}
    if any(verdicts.values()):
        return True
    for entry, verdict in verdicts.items():
        # Such an entry may be meant for this node, whose token the proxy must then not see.
        if verdict is None:
            raise ValueError(
                f"{name} has the entry {entry!r}, which is not a name, an IP address or a range such as 10.0.0.0/8: "
                "correct or remove it"
            )
    return False


def _covers(entry: str, host: str, port: int) -> bool | None:
    """None if the entry has none of the known forms."""
    entry = re.sub(r"^https?://|/$", "", entry.lower())
    is_for_port = True
    if (with_port := _WITH_PORT.fullmatch(entry)) and 1 <= int(with_port[2]) <= 65_535:
        entry, is_for_port = with_port[1], int(with_port[2]) == port
    if entry == "*":
        return is_for_port
    if (name := _NAME.fullmatch(entry)) and not address_of(name[1]) and not is_ambiguous(name[1]):
        return is_for_port and f".{host}".endswith(f".{name[1]}")
    if not (parts := _RANGE.fullmatch(entry)) or not (base := address_of(parts[1] or parts[2])):
        return None
    # Counted from the end, since an IPv4 address in the notation of IPv6 has only 32 bits.
    free_bits = (128 if ":" in entry else 32) - int(parts[3]) if parts[3] else 0
    if free_bits < 0:
        return None
    network = ip_network((base.packed, max(0, base.max_prefixlen - free_bits)), strict=False)
    return is_for_port and (address := address_of(host)) is not None and address in network
