"""The cases that all four clients share (sdk/input-cases.json). No test contacts a host that they name."""

import json
import os
import re
from pathlib import Path
from typing import Any

import httpx
import pytest

import quorate
from fake_chain import LOG, Chain, Clients
from quorate import Genesis, Node, Position
from quorate._proxy import proxy_for
from servers import Serve

Case = dict[str, Any]

SDK = Path(__file__).parents[3]
SECTIONS = json.loads((SDK / "input-cases.json").read_bytes())
GENESIS = SDK.parent / "config/chains/dev.json"
TOKEN = "0123456789abcdef"


def cases(section: str, name: str = "case") -> pytest.MarkDecorator:
    return pytest.mark.parametrize(name, SECTIONS[section]["cases"], ids=lambda case: json.dumps(case)[:100])


def saved(text: str, form: Case) -> str:
    return str(form["before"] + text.replace("\n", form["lineEnd"]) + form["after"])


def write(file: Path, text: str, form: Case) -> Path:
    file.write_bytes(saved(text, form).encode(form["encoding"]))
    return file


@pytest.fixture(autouse=True)
def _empty_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "environ", {})


@cases("urls")
def test_urls(case: Case, connect: Clients) -> None:
    if case["valid"]:
        connect(case["url"])
    else:
        with pytest.raises(ValueError, match="URL"):
            connect(case["url"])


@cases("tokensInClear")
def test_a_token_goes_in_clear_only_to_loopback_or_a_trusted_network(case: Case, connect: Clients) -> None:
    os.environ.update(case.get("environment", {}))
    url, options = case["url"], {"trusted_network": True} if "trustedNetwork" in case else {}
    connect(url, **options)
    for node in (Node(url, token=TOKEN), Node(url, token_file="token")):
        if case["sent"]:
            connect("https://first.example", node, **options)
        else:
            remedies = "https://.*trusted_network.*QUORATE_CLIENT_TRUSTED_NETWORK"
            with pytest.raises(ValueError, match=f"{re.escape(url)}.*{remedies}"):
                connect("https://first.example", node, **options)


@cases("proxyVariables")
def test_proxy_variables(case: Case, connect: Clients) -> None:
    os.environ.update(case["environment"])
    if "error" in case:
        with pytest.raises(ValueError, match=re.escape(case["error"])) as raised:
            connect(case["url"])
        assert "secret" not in str(raised.value) and raised.value.__context__ is None
    elif proxy := proxy_for(httpx.URL(case["url"])):
        assert proxy.url == httpx.URL(f"http://{case['route']}")
        assert (proxy.auth and ":".join(proxy.auth)) == case.get("login")
    else:
        assert case["route"] == "direct"


@cases("noProxy")
def test_no_proxy(case: Case) -> None:
    os.environ.update(HTTP_PROXY="proxy", HTTPS_PROXY="proxy", NO_PROXY=case["list"])
    if case["route"] == "error":
        with pytest.raises(ValueError, match="NO_PROXY has the entry"):
            proxy_for(httpx.URL(case["url"]))
    else:
        assert ("proxy" if proxy_for(httpx.URL(case["url"])) else "direct") == case["route"]


@cases("forms", "form")
def test_a_genesis_file_as_people_save_it(form: Case, tmp_path: Path) -> None:
    text = GENESIS.read_text().strip()
    assert Genesis.load(write(tmp_path / "genesis.json", text, form)) == Genesis.load(GENESIS)
    assert Genesis.parse(saved(text, form)) == Genesis.load(GENESIS)


@cases("forms", "form")
def test_a_token_and_a_url_as_people_save_them(form: Case, tmp_path: Path, serve: Serve, connect: Clients) -> None:
    node = serve(Chain().node())
    connect(saved(node.url, form), token=saved(TOKEN, form)).log(LOG).read()
    log = connect(node, token_file=write(tmp_path / "token", TOKEN, form)).log(LOG)
    if form["encoding"] == "UTF-8":
        log.read()
    else:
        with pytest.raises(quorate.AccessError, match="UTF-16"):
            log.read()
    assert set(node.authorizations) == {f"Bearer {TOKEN}"}


@cases("forms", "form")
def test_authorities_as_people_save_them(form: Case, tmp_path: Path, connect: Clients) -> None:
    file = write(tmp_path / "ca.pem", SECTIONS["certificates"]["cases"][0]["text"], form)
    if form["encoding"] == "UTF-8":
        connect("https://node.example", ca_file=file)
    else:
        with pytest.raises(OSError, match="UTF-16"):
            connect("https://node.example", ca_file=file)


@cases("tokens")
def test_tokens(case: Case, tmp_path: Path, serve: Serve, connect: Clients) -> None:
    node, file = serve(Chain().node()), tmp_path / "token"
    file.write_bytes(case["text"].encode())
    for options in ({"token": case["text"]}, {"token_file": file}):
        if "result" in case:
            connect(node, **options).log(LOG).read()
            assert node.authorizations[-1] == f"Bearer {case['result']}"
        else:
            with pytest.raises((ValueError, quorate.AccessError), match="token") as raised:
                connect(node, **options).log(LOG).read()
            assert TOKEN not in str(raised.value)


@cases("positions")
def test_positions(case: Case) -> None:
    for form in SECTIONS["forms"]["cases"]:
        if "result" in case:
            assert str(Position.parse(saved(case["text"], form))) == case["result"]
        else:
            with pytest.raises(ValueError, match="not a position"):
                Position.parse(saved(case["text"], form))


@cases("blocks")
def test_trusted_blocks(case: Case, connect: Clients) -> None:
    for form in SECTIONS["forms"]["cases"]:
        if "result" in case:
            prover = connect("https://node.example", trusted_block=saved(case["text"], form))._prover
            assert prover.verifier._finality._trusted == case["result"]
            assert prover.height == int(case["result"].partition(":")[0])
        else:
            with pytest.raises(ValueError, match="not a trusted block"):
                connect("https://node.example", trusted_block=saved(case["text"], form))
