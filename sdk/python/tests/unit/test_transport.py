"""Tokens, TLS, deadlines and failover."""

import ipaddress
import itertools
import socket
import ssl
import threading
import traceback
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

import quorate
from fake_chain import LOG, OVERLOADED, STALE, Chain, Clients, except_for
from servers import Answer, Json, Raw, Serve, error, http, unreachable


@pytest.fixture
def silent(cleanup: ExitStack) -> Answer:
    ended = threading.Event()
    cleanup.callback(ended.set)

    def answer(method: str, params: Json) -> Raw:
        ended.wait()
        return Raw()

    return answer


@pytest.mark.parametrize(
    "failure",
    [Raw(), http(503), http(401), error(STALE), error(OVERLOADED), {"result": []}, {"result": {"receipt": "00"}}],
    ids=["closed", "503", "401", "stale", "overloaded", "malformed", "bad proof"],
)
def test_a_read_fails_over_and_stays_with_the_next_node(failure: Json | Raw, serve: Serve, connect: Clients) -> None:
    failing = serve(lambda *_: failure)
    log = connect(unreachable(), failing, serve(Chain("a").node())).log(LOG)
    assert log.read().newest == log.read().newest == 1
    assert failing.methods == ["chain.receipt"]


def test_a_silent_node_leaves_time_for_the_next(silent: Answer, serve: Serve, connect: Clients) -> None:
    assert connect(serve(silent), serve(Chain("a").node())).log(LOG).read(timeout=1.5).newest == 1


def test_a_lagging_node_is_asked_again(serve: Serve, connect: Clients) -> None:
    refusals, honest = [error(STALE, lagging=True)] * 2, Chain("a").node()
    assert connect(serve(lambda *call: refusals.pop() if refusals else honest(*call))).log(LOG).read().newest == 1


def test_the_deadline_ends_a_call_at_a_silent_node(silent: Answer, serve: Serve, connect: Clients) -> None:
    node = serve(silent)
    with pytest.raises(quorate.UnavailableError, match=node.url):
        connect(node).log(LOG).read(timeout=0.1)


def test_the_deadline_ends_a_response_that_never_stops_arriving(serve: Serve, connect: Clients) -> None:
    disconnected = threading.Event()

    def interim() -> Iterator[bytes]:
        try:
            yield from itertools.repeat(b"HTTP/1.1 100 Continue\r\n\r\n")
        finally:
            disconnected.set()

    with pytest.raises(quorate.UnavailableError, match="no answer within"):
        connect(serve(lambda *_: Raw(interim()))).log(LOG).read(timeout=0.5)
    assert disconnected.wait(30)


def test_dead_connections_cost_one_call(silent: Answer, serve: Serve, connect: Clients) -> None:
    honest, together, old = Chain("a").node(), threading.Barrier(4, timeout=30), set[threading.Thread]()

    def answer(method: str, params: Json) -> Json | Raw:
        if threading.current_thread() in old:  # the server has a thread for each connection
            return silent(method, params)
        if len(old) < together.parties:
            old.add(threading.current_thread())
            together.wait()
        return honest(method, params)

    log = connect(serve(answer)).log(LOG)
    with ThreadPoolExecutor(together.parties) as pool:
        list(pool.map(lambda _: log.read(), range(together.parties)))
    with pytest.raises(quorate.UnavailableError):
        log.read(timeout=0.1)
    assert log.read().newest == 1


@pytest.mark.parametrize(
    "mistake", ["nothing listens", "unknown host", "https", "http", "hangs up", "another protocol", "404", "200", "501"]
)
def test_a_url_that_leads_to_no_node_fails_at_once(
    mistake: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, serve: Serve, connect: Clients
) -> None:
    def unknown(*_: object) -> None:
        raise socket.gaierror(socket.EAI_NONAME, "unknown host")

    if mistake == "unknown host":
        monkeypatch.setattr(socket, "getaddrinfo", unknown)
    answer = http(int(mistake)) if mistake.isdigit() else Raw([b"SSH-2.0\r\n\r\n"] * (mistake == "another protocol"))
    tls = private_authority(tmp_path / "ca.pem", "127.0.0.1") if mistake == "http" else None
    server = serve(lambda *_: answer, tls)
    if mistake == "https":
        # The standard server would wait for the end of a line, which a handshake need not have.
        monkeypatch.setattr(server, "finish_request", lambda peer, _: peer.send(b"HTTP/1.1 400 Bad Request\r\n\r\n"))
    url = unreachable() if mistake == "nothing listens" else server.url.replace("https", "http")
    url = url.replace("http", "https") if mistake == "https" else url
    log = connect(url, unreachable(), timeout=3600).log(LOG)
    for call in (log.read, lambda: log.append("a"), lambda: next(log.follow())):
        with pytest.raises(
            quorate.ProtocolError if mistake.isdigit() else quorate.NoNodeError, match=f"{url}.*RPC port"
        ):
            call()


def test_the_same_failures_are_an_outage_once_a_node_has_answered(serve: Serve, connect: Clients) -> None:
    honest, answers = Chain("a").node(), [None, Raw(), http(404), http(200), None]
    log = connect(serve(lambda *call: answers.pop(0) or honest(*call))).log(LOG)
    assert log.read().newest == log.read().newest == 1


def test_a_bad_ca_file_is_named(tmp_path: Path, connect: Clients) -> None:
    (tmp_path / "empty").touch()
    for name in ("missing", "empty"):
        with pytest.raises(OSError, match=f"ca_file .*{name}"):
            connect(unreachable(), ca_file=tmp_path / name)


def test_a_response_is_bounded(serve: Serve, connect: Clients) -> None:
    node = serve(lambda *_: Raw(itertools.chain([b"HTTP/1.1 200 OK\r\n\r\n"], itertools.repeat(b" " * 65_536))))
    with pytest.raises(quorate.ProtocolError, match="sent more than"):
        connect(node).log(LOG).read()


def test_a_redirect_is_not_followed(serve: Serve, connect: Clients) -> None:
    target = serve(Chain().node())
    with pytest.raises(quorate.ProtocolError, match="HTTP 307"):
        connect(serve(lambda *_: http(307, f"Location: {target.url}")), token="secret").log(LOG).read()
    assert target.methods == []


def test_a_token_file_is_read_for_each_request(tmp_path: Path, serve: Serve, connect: Clients) -> None:
    node, file = serve(Chain().node()), tmp_path / "token"
    log = connect(node, token_file=file).log(LOG)
    with pytest.raises(quorate.AccessError, match="cannot read the token file"):
        log.read()
    for token in ("first", "second"):
        file.write_text(token + "\n")
        log.read()
    assert node.authorizations == ["Bearer first", "Bearer second"]


def test_each_node_gets_only_its_own_token(serve: Serve, connect: Clients) -> None:
    first, second = serve(lambda *_: http(503)), serve(Chain().node())
    connect(first, quorate.Node(second.url), token="secret").log(LOG).read()
    assert (first.authorizations, second.authorizations) == (["Bearer secret"], [None])


def test_a_token_that_a_node_repeats_is_in_no_error(
    serve: Serve, connect: Clients, caplog: pytest.LogCaptureFixture
) -> None:
    token = "swordfish"
    node = quorate.Node(serve(lambda *_: error(-32007, f"{token} may not read")).url, token=token)
    with caplog.at_level("DEBUG"), pytest.raises(quorate.RpcError, match="may not read") as raised:
        connect(node).log(LOG).read()
    assert token not in "".join([*traceback.format_exception(raised.value), caplog.text, repr(node)])


def test_closing_the_client_ends_a_waiting_follower(silent: Answer, serve: Serve, connect: Clients) -> None:
    waiting = threading.Event()

    def wait(params: Json) -> Json | Raw:
        waiting.set()
        return silent("log.read", params)

    client = connect(serve(except_for("log.read", wait, Chain("a").node())))
    with ThreadPoolExecutor() as pool:
        followed = pool.submit(lambda: [entry.data for entry in client.log(LOG).follow()])
        waiting.wait(30)
        client.close()
        assert followed.result() == [b"a"]
    with pytest.raises(quorate.ClosedError):
        client.log(LOG).read()


def private_authority(ca_file: Path, address: str) -> ssl.SSLContext:
    """Writes a new authority's certificate, and returns the context of a server that it has certified."""
    ca_key, key = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
    now, ca_name = datetime.now(UTC), x509.Name.from_rfc4514_string("CN=authority")
    issued = x509.CertificateBuilder(issuer_name=ca_name, serial_number=x509.random_serial_number())
    issued = issued.not_valid_before(now - timedelta(days=1)).not_valid_after(now + timedelta(days=1))
    authority = (
        issued.subject_name(ca_name)
        .public_key(ca_key.public_key())
        .add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        .add_extension(x509.KeyUsage(False, False, False, False, False, True, True, False, False), critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(ca_key.public_key()), critical=False)
    )
    server = (
        issued.subject_name(x509.Name.from_rfc4514_string("CN=node"))
        .public_key(key.public_key())
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(address))]), critical=False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(ca_key.public_key()), critical=False)
    )
    ca_file.write_bytes(authority.sign(ca_key, hashes.SHA256()).public_bytes(Encoding.PEM))
    secret, server_file = (
        key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()),
        ca_file.with_stem("node"),
    )
    server_file.write_bytes(secret + server.sign(ca_key, hashes.SHA256()).public_bytes(Encoding.PEM))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(server_file)
    return context


def test_a_private_authority_is_trusted_only_if_it_is_given(tmp_path: Path, serve: Serve, connect: Clients) -> None:
    node = serve(Chain("a").node(), private_authority(tmp_path / "ca.pem", "127.0.0.1"))
    assert connect(node, ca_file=tmp_path / "ca.pem").log(LOG).read().newest == 1
    with pytest.raises(quorate.AccessError, match="not trusted"):
        connect(node).log(LOG).read()


def test_a_certificate_for_another_host_is_refused(tmp_path: Path, serve: Serve, connect: Clients) -> None:
    node = serve(Chain().node(), private_authority(tmp_path / "ca.pem", "192.0.2.1"))
    with pytest.raises(quorate.AccessError, match="mismatch"):
        connect(node, ca_file=tmp_path / "ca.pem").log(LOG).read()


def test_a_node_learns_how_long_the_caller_waits(serve: Serve, connect: Clients) -> None:
    node = serve(Chain().node())
    connect(node).store.put("alice/colour", "blue", timeout=1000)
    timeout, *_ = node.paths[node.methods.index("kv.put")].split("&")
    assert 500_000 < int(timeout.removeprefix("/?timeoutMillis=")) <= 1_000_000
