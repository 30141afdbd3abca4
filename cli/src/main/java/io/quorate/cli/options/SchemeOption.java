package io.quorate.cli.options;

import io.quorate.api.text.Nearest;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.types.BlockLimits;
import picocli.CommandLine.Option;

/** The option that names the scheme of a chain's signatures. */
public final class SchemeOption {
    @Option(
            names = "--scheme",
            paramLabel = "SCHEME",
            defaultValue = "ed25519",
            description = "The chain's signature scheme: ed25519 (default), ml-dsa-65, falcon-1024, or the hybrids"
                    + " ed25519+ml-dsa-65 and ed25519+falcon-1024, which require both signatures.")
    private String id = "ed25519";

    public SignatureScheme scheme() {
        return SignatureSchemes.byId(id)
                .orElseThrow(() -> OperatorException.usage("--scheme: unknown scheme \"" + Nearest.shortened(id)
                        + "\"; " + Nearest.hint(id, SignatureSchemes.IDS)));
    }

    /** The limits, with the block size raised if necessary to fit evidence of this scheme. */
    public static BlockLimits widened(BlockLimits limits, SignatureScheme scheme) {
        return new BlockLimits(
                Math.max(limits.bytes(), Limits.evidenceTransaction(scheme)),
                limits.transactions(),
                limits.operations());
    }
}
