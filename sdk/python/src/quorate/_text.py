"""Text that a person or a program has saved in a file (client.md, Files and saved values)."""

import re

_MAX_TOKEN_CHARACTERS = 16_384
_TOKEN = re.compile(r"([!-~]+)[ \t]*(?:[\r\n]|\Z)")


def trimmed(text: str) -> str:
    """Without a byte order mark, and without the white space around it."""
    return text.removeprefix("\ufeff").strip()


def token_in(text: str) -> str:
    """The first line that is not blank. Raises `ValueError` without repeating the text."""
    if token := _TOKEN.match(trimmed(text)):
        if len(token[1]) > _MAX_TOKEN_CHARACTERS:
            remedy = "ask its issuer for one with fewer claims"
            raise ValueError(f"the token has more than {_MAX_TOKEN_CHARACTERS} characters: {remedy}")
        return token[1]
    if "\0" in text:
        raise ValueError("the token is encoded in UTF-16: save it as UTF-8")
    raise ValueError("a token must be one word of printable ASCII")
