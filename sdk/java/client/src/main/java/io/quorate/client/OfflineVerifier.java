package io.quorate.client;

import io.quorate.api.application.Applications;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.ModuleSchemas;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.receipt.BlockProof;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;

/**
 * Verifies receipts of one chain with nothing but the chain's genesis: no node, no network, no
 * files. Malformed receipts are refused without an exception. Thread-safe.
 *
 * <p>Without a trusted block, the result relies on the assumption that no quorum of past validators ever signed a
 * second history, even long after they left (weak subjectivity). A trusted block is known from another source; it
 * limits this assumption to the validators of that block and later ones.
 */
public final class OfflineVerifier {
    /** The warning for users who verify without a trusted block. */
    public static final String NO_TRUSTED_BLOCK =
            "no trusted block given: verification assumes that no quorum of past consensus keys was ever"
                    + " compromised; name a known block with --trusted HEIGHT:ID";

    private final ReceiptVerifier verifier;
    private final ModuleSchemas schemas;

    /**
     * Creates the verifier for a chain.
     *
     * @throws IllegalArgumentException if this version does not support the signature scheme of the genesis
     */
    public OfflineVerifier(Genesis genesis) {
        this.schemas = Applications.modules().schemasWith(genesis.modules());
        this.verifier = new ReceiptVerifier(
                genesis,
                SignatureSchemes.byId(genesis.scheme())
                        .orElseThrow(
                                () -> new IllegalArgumentException("unknown signature scheme " + genesis.scheme())),
                SignatureSchemes.ed25519(),
                new ReceiptEntries());
    }

    /**
     * Verifies the content of a receipt file.
     *
     * @param trustedBlock a trusted block that the proven history must contain
     */
    public Outcome verify(byte[] bytes, Optional<TrustedBlock> trustedBlock) {
        return verifier.verify(bytes, trustedBlock);
    }

    public Outcome verify(Receipt receipt, Optional<TrustedBlock> trustedBlock) {
        return verifier.verify(receipt, trustedBlock);
    }

    /** Verifies that {@link BlockProof#proven} is final. Returns the first failed check, if any. */
    public Optional<Outcome.Unproven> verify(BlockProof proof, Optional<TrustedBlock> trustedBlock) {
        return verifier.verify(proof, trustedBlock);
    }

    /** The schemas of the modules in genesis, and of the other built-in ones, to decode what a receipt proves. */
    public ModuleSchemas schemas() {
        return schemas;
    }
}
