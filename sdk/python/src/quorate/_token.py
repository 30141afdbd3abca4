"""The token for each request (client.md, Tokens that change)."""

import os
from collections.abc import Callable

from quorate._errors import AccessError
from quorate._text import token_in, trimmed

_MAX_FILE_BYTES = 65_536

type TokenSource = Callable[[], str | None]
"""Raises `AccessError` if it has no token that could be sent."""


def token_source(token: str | Callable[[], str] | None, file: str | os.PathLike[str] | None) -> TokenSource:
    if file is not None:
        return _TokenFile(os.fspath(file)).read
    if callable(token):
        return lambda: _ask(token)
    return lambda: token


def _ask(function: Callable[[], object]) -> str:
    try:
        text = function()
    except Exception as cause:
        raise AccessError(f"the token function has failed: {type(cause).__name__}: {cause}") from cause
    if not isinstance(text, str):
        raise AccessError(f"the token function must return str, not {type(text).__name__}")
    try:
        return token_in(text)
    except ValueError as cause:
        raise AccessError(f"the token function has returned no usable token: {cause}") from None


class _TokenFile:
    """Keeps its last token only while the file is missing or empty, as it is during a replacement. Thread-safe."""

    def __init__(self, path: str) -> None:
        self._path = path
        self._last: str | None = None

    def read(self) -> str:
        try:
            with open(self._path, "rb") as file:
                content = file.read(_MAX_FILE_BYTES + 1)
        except OSError as cause:
            if self._last and isinstance(cause, FileNotFoundError):
                return self._last
            # The message omits the path, which may be a token that was given in its place.
            raise AccessError(f"cannot read the token file: {cause.strerror}; check its path") from None
        if len(content) > _MAX_FILE_BYTES:
            raise AccessError(f"the token file {self._path} is longer than {_MAX_FILE_BYTES} bytes")
        text = content.decode(errors="replace")
        if self._last and not trimmed(text):
            return self._last
        try:
            self._last = token = token_in(text)
        except ValueError as cause:
            raise AccessError(f"the token file {self._path} cannot be used: {cause}") from None
        return token
