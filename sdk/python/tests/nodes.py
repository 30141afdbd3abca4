"""The running development nodes of tests/live. QUORATE_RPC lists their URLs, with alice's first."""

import os
import uuid

import httpx
import pytest

from servers import Json

URLS = os.environ["QUORATE_RPC"].split(",")
GENESIS = os.environ["QUORATE_GENESIS"]


def fresh_name() -> str:
    return f"alice/python-{uuid.uuid4().hex}"


def forward(method: str, params: Json, token: str | None = None, url: str = URLS[0]) -> Json:
    """The response of a node, by default alice's, for a server that stands in front of it."""
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    with httpx.Client(headers=headers, trust_env=False, verify=False, timeout=30) as http:
        response: Json = http.post(url, json={"jsonrpc": "2.0", "id": 1, "method": method, "params": params}).json()
    del response["id"]
    return response


needs_version_3 = pytest.mark.skipif(
    forward("log.get", {"log": fresh_name()})["result"].get("moduleVersion", 2) < 3, reason="the module log is too old"
)
