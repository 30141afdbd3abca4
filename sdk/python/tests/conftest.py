import ssl
from collections.abc import Iterator
from contextlib import ExitStack, closing

import pytest

from fake_chain import Clients
from servers import Answer, Serve, Server


@pytest.fixture
def cleanup() -> Iterator[ExitStack]:
    with ExitStack() as stack:
        yield stack


@pytest.fixture
def serve(cleanup: ExitStack) -> Serve:
    def start(answer: Answer, tls: ssl.SSLContext | None = None) -> Server:
        return cleanup.enter_context(closing(Server(answer, tls)))

    return start


@pytest.fixture
def connect(cleanup: ExitStack) -> Clients:
    return Clients(cleanup)
