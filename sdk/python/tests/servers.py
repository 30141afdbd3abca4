"""HTTP servers on loopback that answer as a test tells them."""

import json
import socket
import socketserver
import ssl
import threading
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler
from typing import Any

Json = dict[str, Any]


@dataclass
class Raw:
    """Bytes that are sent in place of a response, after which the connection is closed."""

    chunks: Iterable[bytes] = ()


Answer = Callable[[str, Json], Json | Raw]


def error(number: int, message: str = "refused", **data: object) -> Json:
    return {"error": {"code": number, "message": message, "data": data}}


def http(status: int, header: str = "Connection: close") -> Raw:
    return Raw([f"HTTP/1.1 {status} Status\r\n{header}\r\nContent-Length: 0\r\n\r\n".encode()])


def unreachable() -> str:
    with socket.create_server(("127.0.0.1", 0)) as unused:
        return f"http://127.0.0.1:{unused.getsockname()[1]}"


class Server(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, answer: Answer, tls: ssl.SSLContext | None = None) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.answer = answer
        self.methods: list[str] = []
        self.paths: list[str] = []
        self.authorizations: list[str | None] = []
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server_address[1]}"
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, args=(0.005,), daemon=True).start()

    def close(self) -> None:
        self.shutdown()
        self.server_close()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: Server

    def handle(self) -> None:
        with suppress(OSError):
            super().handle()

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.methods.append(request["method"])
        self.server.paths.append(self.path)
        self.server.authorizations.append(self.headers["Authorization"])
        answer = self.server.answer(request["method"], request["params"])
        if isinstance(answer, Raw):
            self.close_connection = True
            self.wfile.writelines(answer.chunks)
        else:
            body = json.dumps({"jsonrpc": "2.0", "id": request["id"], **answer}).encode()
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))


Serve = Callable[..., Server]
