package io.quorate.client;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.api.receipt.ReceiptJson;
import io.quorate.chain.ModuleSchemas;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;

/**
 * Verifies receipts of one chain, as JSON or protobuf, with nothing but the chain's genesis: no node, no network, no
 * files. Malformed receipts are refused without an exception. Thread-safe.
 *
 * <p>Without a pin, the result relies on the assumption that no quorum of past validators ever signed a second history,
 * even long after they left (weak subjectivity). A pin is a block known from a trusted source; it limits this
 * assumption to the validators of that block and later ones.
 */
public final class OfflineVerifier {
    /** The warning for users who verify without a pin. */
    public static final String UNPINNED =
            "no trusted block given: verification assumes that no quorum of past consensus keys was ever"
                    + " compromised; pin a known block with --trusted HEIGHT:ID";

    private final ReceiptVerifier verifier;
    private final ModuleSchemas schemas;

    /**
     * Creates the verifier for a chain.
     *
     * @throws IllegalArgumentException if this version does not support the signature scheme of the genesis
     */
    public OfflineVerifier(Genesis genesis) {
        this.schemas = GenesisFormat.schemas(genesis);
        this.verifier = new ReceiptVerifier(
                genesis,
                SignatureSchemes.byId(genesis.scheme())
                        .orElseThrow(
                                () -> new IllegalArgumentException("unknown signature scheme " + genesis.scheme())),
                new ReceiptEntries());
    }

    /**
     * Verifies the content of a receipt file.
     *
     * @param bytes the receipt as JSON or protobuf
     * @param pin a trusted block that the proven history must contain
     */
    public Outcome verify(byte[] bytes, Optional<Pin> pin) {
        if (!isJson(bytes) && !TextFile.hasMark(bytes)) {
            return verifier.verify(bytes, pin);
        }
        Receipt receipt;
        try {
            receipt = ReceiptJson.read(bytes);
        } catch (IllegalArgumentException e) {
            return new Outcome.Unproven(Check.FORM, "not a valid receipt: " + e.getMessage());
        }
        return verifier.verify(receipt, pin);
    }

    /** No receipt in protobuf starts like this: where its first byte is a line feed, a length over 127 follows. */
    private static boolean isJson(byte[] bytes) {
        for (byte next : bytes) {
            if (" \t\r\n".indexOf(next) < 0) {
                return next == '{';
            }
        }
        return false;
    }

    public Outcome verify(Receipt receipt, Optional<Pin> pin) {
        return verifier.verify(receipt, pin);
    }

    /** The schemas of the chain's modules, from its genesis, to decode what a receipt proves. */
    public ModuleSchemas schemas() {
        return schemas;
    }
}
