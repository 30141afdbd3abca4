"""Verification of signatures (encodings.md, Keys and signatures)."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.mldsa import MLDSA65PublicKey
from nacl.bindings import crypto_core_ed25519_is_valid_point
from nacl.exceptions import BadSignatureError
from nacl.signing import VerifyKey

from quorate._errors import UnsupportedSchemeError


class Scheme(NamedTuple):
    key_bytes: int
    signature_bytes: int
    verify: Callable[[bytes, bytes, bytes], bool]


def _ed25519(key: bytes, message: bytes, signature: bytes) -> bool:
    # Rules 1 and 2: libsodium's verification alone accepts points of mixed order.
    if not (crypto_core_ed25519_is_valid_point(key) and crypto_core_ed25519_is_valid_point(signature[:32])):
        return False
    try:
        VerifyKey(key).verify(message, signature)
    except BadSignatureError:
        return False
    return True


def _ml_dsa(key: bytes, message: bytes, signature: bytes) -> bool:
    try:
        MLDSA65PublicKey.from_public_bytes(key).verify(signature, message)
    except InvalidSignature:
        return False
    except UnsupportedAlgorithm as cause:
        raise UnsupportedSchemeError("this build of cryptography lacks ml-dsa-65: install its wheel") from cause
    return True


def _hybrid(key: bytes, message: bytes, signature: bytes) -> bool:
    return _ed25519(key[:32], message, signature[:64]) and _ml_dsa(key[32:], message, signature[64:])


ED25519 = Scheme(32, 64, _ed25519)
_SCHEMES = {
    "ed25519": ED25519,
    "ml-dsa-65": Scheme(1952, 3309, _ml_dsa),
    "ed25519+ml-dsa-65": Scheme(32 + 1952, 64 + 3309, _hybrid),
}


def scheme_named(name: str) -> Scheme:
    if name not in _SCHEMES:
        raise UnsupportedSchemeError(
            f"the chain uses the signature scheme {name!r}, and this package has only {', '.join(_SCHEMES)}: "
            "use the Java client or the command quorate"
        )
    return _SCHEMES[name]


def is_valid(schemes: Iterable[Scheme], key: bytes, message: bytes, signature: bytes) -> bool:
    """The key's length selects one of the schemes."""
    lengths = (len(key), len(signature))
    return any((s.key_bytes, s.signature_bytes) == lengths and s.verify(key, message, signature) for s in schemes)
