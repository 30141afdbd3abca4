package io.quorate.cli.bench;

import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A key that signs, and the prefix of the keys of the store that it writes. No two senders share a prefix, in this run
 * or in another.
 */
record BenchSender(Signer signer, String prefix) {
    private static final String BENCH = "bench/";

    /**
     * A sender that writes where its key may.
     *
     * @throws OperatorException if that key may write nothing
     */
    static BenchSender of(Signer signer, Identity identity, SecureRandom random) {
        return new BenchSender(
                signer, writable(identity) + BENCH + HexFormat.of().toHexDigits(random.nextLong()) + "/");
    }

    private static String writable(Identity key) {
        String namespace = key.member().map(member -> member + "/").orElse("");
        if (key.revoked()) {
            throw OperatorException.failure("--key-file: key " + key.publicKey() + " is revoked");
        }
        if (key.operator()) {
            return namespace;
        }
        if (!key.prefixes().isEmpty()) {
            return namespace + key.prefixes().getFirst();
        }
        throw OperatorException.failure(
                "--key-file: key " + key.publicKey()
                        + " may not write on this chain: use an operator key, or an instance key that was registered with --prefix");
    }
}
