"""What the text of a host says about it (rpc-access.md, Commands and clients). No name is looked up."""

import os
import re
from ipaddress import IPv4Address, IPv6Address, ip_address

import httpx

_TRUST_VARIABLE = "QUORATE_CLIENT_TRUSTED_NETWORK"


def address_of(host: str) -> IPv4Address | IPv6Address | None:
    """An IPv4 address in the notation of IPv6 counts as IPv4. None for a name."""
    try:
        address = ip_address(host)
    except ValueError:
        return None
    return (address.ipv4_mapped or address) if isinstance(address, IPv6Address) else address


def is_ambiguous(host: str) -> bool:
    """Whether it ends in a number without being a plain address. Resolvers disagree about `127.1` or `0177.0.0.1`."""
    return address_of(host) is None and re.search(r"(?i)(^|\.)([0-9]+|0x[0-9a-f]*)\.?$", host) is not None


def require_safe_for_token(text: str, trusted_network: bool) -> None:
    url = httpx.URL(text)
    address = address_of(url.host)
    is_loopback = address.is_loopback if address else url.host == "localhost"
    is_trusted = trusted_network or os.environ.get(_TRUST_VARIABLE, "").strip().lower() == "true"
    if url.scheme != "https" and not is_loopback and not is_trusted:
        raise ValueError(
            f"refusing to send a token unencrypted to {text}: use https://, or, if you trust the network, pass "
            f"trusted_network=True or set {_TRUST_VARIABLE}=true"
        )
