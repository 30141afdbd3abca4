"""client.md, Tokens that change."""

import tempfile
from pathlib import Path

import pytest

import quorate
from fake_chain import LOG, Chain, Clients
from servers import Serve

LONGEST = "x" * 16_384


def project(volume: Path, token: str) -> None:
    """Replaces the token as Kubernetes does in a projected volume."""
    version = Path(tempfile.mkdtemp(dir=volume))
    (version / "token").write_text(token)
    (volume / "..new").symlink_to(version)
    (volume / "..new").replace(volume / "..data")


def test_only_the_absence_of_a_token_keeps_the_last_one(tmp_path: Path, serve: Serve, connect: Clients) -> None:
    node, file = serve(Chain().node()), tmp_path / "token"
    file.symlink_to("..data/token")
    log = connect(node, token_file=file).log(LOG)
    for text in ("first", LONGEST + "\r\n", "\n"):
        project(tmp_path, text)
        log.read()
    (tmp_path / "..data").unlink()
    log.read()
    for text, reason in ((LONGEST + "x", "more than 16384"), (5 * LONGEST, "65536 bytes"), ("Bearer xxxx", "one word")):
        project(tmp_path, text)
        with pytest.raises(quorate.AccessError, match=reason) as raised:
            log.read()
        assert "xxxx" not in str(raised.value)
    project(tmp_path, "last")
    log.read()
    assert node.authorizations == [f"Bearer {token}" for token in ("first", LONGEST, LONGEST, LONGEST, "last")]


def test_a_function_is_asked_for_each_request(serve: Serve, connect: Clients) -> None:
    node, tokens = serve(Chain().node()), ["first\n", LONGEST, LONGEST + "x", "", None]
    log = connect(node, token=lambda: tokens.pop(0)).log(LOG)
    log.read()
    log.read()
    for reason in ("more than 16384", "one word", "must return str", "has failed: IndexError"):
        with pytest.raises(quorate.AccessError, match=reason):
            log.read()
    assert node.authorizations == ["Bearer first", f"Bearer {LONGEST}"]


def test_a_token_in_place_of_a_path_is_in_no_error(serve: Serve, connect: Clients) -> None:
    with pytest.raises(quorate.AccessError, match=r"^(?!.*swordfish).*cannot read the token file"):
        connect(serve(Chain().node()), token_file="swordfish").log(LOG).read()


def test_a_fixed_token_that_is_too_long_is_refused_at_once() -> None:
    with pytest.raises(ValueError, match="more than 16384"):
        quorate.Node("https://node.example", token=LONGEST + "x")


def test_a_function_needs_a_safe_url_too(connect: Clients) -> None:
    with pytest.raises(ValueError, match="unencrypted"):
        connect("http://node.example", token=lambda: "secret")
