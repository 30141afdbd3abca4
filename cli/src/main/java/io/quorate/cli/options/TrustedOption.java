package io.quorate.cli.options;

import io.quorate.api.text.SavedText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.OfflineVerifier;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option of every command that verifies a chain or writes a proof: see verifying.md, The trusted block. */
public final class TrustedOption {
    @Option(
            names = "--trusted",
            paramLabel = "HEIGHT:ID",
            description = "A block that is known to be final: proofs must start from it. Proofs from genesis"
                    + " alone trust the keys of every past quorum.")
    private Optional<String> text = Optional.empty();

    public Optional<TrustedBlock> block() {
        return text.map(given -> OperatorException.check(
                "--trusted " + given + ": ", () -> TrustedBlock.parse(SavedText.trimmed(given))));
    }

    /** The verification of a node's receipts, if {@code --chain} was given. */
    public Optional<ReceiptTrust> receipts(Optional<String> chain) {
        return against(chain.map(Chains::load));
    }

    /** The same for a genesis that has been loaded. */
    public Optional<ReceiptTrust> against(Optional<Genesis> chain) {
        if (chain.isEmpty() && text.isPresent()) {
            throw OperatorException.usage("--trusted requires --chain: without it nothing is verified");
        }
        return chain.map(genesis -> new ReceiptTrust(genesis, block()));
    }

    /**
     * Checks a store against the trusted block.
     *
     * @throws OperatorException unless the store of a base path has the block
     */
    public static void requireIn(BlockStore store, Path path, TrustedBlock trustedBlock) {
        Height head = store.head().map(last -> last.block().height()).orElse(Height.ZERO);
        BlockHeader own = store.header(trustedBlock.height())
                .orElseThrow(() -> OperatorException.failure(path + " has no block " + trustedBlock.height()
                        + " to compare with --trusted: specify a block from " + store.oldest() + " to " + head));
        if (!trustedBlock.is(own)) {
            throw OperatorException.failure(path + " has block " + TrustedBlock.of(own)
                    + ", not the trusted block: check --trusted; if it is correct, this is a fork: see"
                    + " quorate forensics");
        }
    }

    /** Describes the starting point of a verification. */
    public static String from(Optional<TrustedBlock> start) {
        return start.map(trustedBlock -> "from the trusted block " + trustedBlock.height())
                .orElse("from genesis only");
    }

    /** Prints the assumption of a verification from genesis. */
    public static void note(Optional<TrustedBlock> start, Terminal terminal) {
        if (start.isEmpty()) {
            terminal.print("note: " + OfflineVerifier.NO_TRUSTED_BLOCK);
        }
    }
}
