package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.canonical;
import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keys and signatures of every scheme: each input stands in for the key, and for the signature, of a valid pair. */
final class SignaturesTarget implements FuzzTarget {
    private static final byte[] MESSAGE = "signed".getBytes(UTF_8);

    private final List<ValidPair> pairs =
            SignatureSchemes.IDS.stream().map(ValidPair::of).toList();

    private record ValidPair(SignatureScheme scheme, PublicKey key, Signature signature) {
        static ValidPair of(String id) {
            SignatureScheme repeatable = SignatureSchemes.deterministic(id).orElseThrow();
            Signer signer = repeatable.signer(new byte[repeatable.seedLength()]);
            return new ValidPair(SignatureSchemes.byId(id).orElseThrow(), signer.publicKey(), signer.sign(MESSAGE));
        }

        boolean verifies(PublicKey otherKey, Signature otherSignature) {
            boolean valid = scheme.verify(otherKey, MESSAGE, otherSignature);
            require(
                    valid == (otherKey.equals(key) && otherSignature.equals(signature)),
                    scheme.id() + " accepts exactly the unaltered pair");
            return valid;
        }
    }

    @Override
    public List<byte[]> seeds() {
        return pairs.stream()
                .flatMap(
                        pair -> Stream.of(pair.key().toBytes(), pair.signature().toBytes()))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        Optional<PublicKey> key = canonical(input, PublicKey::of, PublicKey::toBytes);
        Optional<Signature> signature = canonical(input, Signature::of, Signature::toBytes);
        boolean accepted = false;
        for (ValidPair pair : pairs) {
            accepted |= key.isPresent()
                    && (pair.scheme().isCanonicalKey(key.get()) & pair.verifies(key.get(), pair.signature()));
            accepted |= signature.isPresent() && pair.verifies(pair.key(), signature.get());
        }
        return accepted;
    }
}
