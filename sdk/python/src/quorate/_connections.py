"""The connections to one node."""

import ssl
import weakref

import httpx

from quorate._race import race_addresses

_LIMITS = httpx.Limits(max_connections=None, max_keepalive_connections=20)


class _Pool:
    """Closes its connections once no request refers to it."""

    def __init__(self, http: httpx.Client) -> None:
        self.http = http
        # A forked process that exits must not wait for a lock that a thread of its parent has held.
        weakref.finalize(self, http.close).atexit = False


class Connections:
    """Thread-safe. A request must refer to its `pool` until it ends."""

    def __init__(self, tls: ssl.SSLContext, proxy: httpx.Proxy | None) -> None:
        self._tls = tls
        self._proxy = proxy
        self.renew()

    def renew(self) -> None:
        """Gives later requests new connections, and lets the running ones finish on theirs."""
        transport = httpx.HTTPTransport(verify=self._tls, proxy=self._proxy, trust_env=False, limits=_LIMITS)
        race_addresses(transport)
        self.pool = _Pool(httpx.Client(transport=transport, trust_env=False, follow_redirects=False))
