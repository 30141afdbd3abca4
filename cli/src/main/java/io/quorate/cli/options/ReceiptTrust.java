package io.quorate.cli.options;

import io.quorate.api.rpc.AsOf;
import io.quorate.client.About;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.health.Progress;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Fetches a node's receipts, and verifies them from genesis or a trusted block. */
public record ReceiptTrust(Genesis genesis, Optional<TrustedBlock> trusted) {
    /** How old a receipt may be to stand for the present. The longest interval between blocks is a minute. */
    public static final Duration RECENT = Duration.ofMinutes(5);

    /** Asks for a receipt that begins at the trusted block. */
    public Receipt fetch(QuorateClient node, About about) throws RpcErrorException, IOException, InterruptedException {
        return node.receipt(about, trusted.map(TrustedBlock::height));
    }

    /**
     * Verifies a receipt.
     *
     * @throws OperatorException if the receipt is refused
     */
    public Outcome.Proven verify(Receipt receipt, String what) {
        Outcome outcome = new OfflineVerifier(genesis).verify(receipt, trusted);
        if (outcome instanceof Outcome.Unproven refused) {
            throw refused(refused, what);
        }
        return (Outcome.Proven) outcome;
    }

    /** The error for a node's receipt that proves nothing. */
    public static OperatorException refused(Outcome.Unproven refusal, String what) {
        return OperatorException.failure(describe(refusal, what));
    }

    private static String describe(Outcome.Unproven refusal, String what) {
        return "the node's receipt for " + what + " failed verification at check "
                + refusal.check().id() + ": " + refusal.reason()
                + (refusal.check() == Check.CHAIN
                        ? "; check that --chain names the genesis of this node's network"
                        : "");
    }

    /** What to add to the reason for which the file of a receipt is refused. */
    public static String advice(Outcome.Unproven refusal) {
        return switch (refusal.check()) {
            case CHAIN -> "; check that --chain names the network you trust";
            case START, CHECKPOINT -> "; give this command and quorate receipt the same --trusted";
            default -> "";
        };
    }

    /**
     * Fetches a receipt and verifies it. If that fails, it asks the connection's other nodes.
     *
     * @throws UnprovenException if the receipt of the last node is refused
     */
    public Outcome.Proven prove(QuorateClient node, About about, String what)
            throws RpcErrorException, IOException, InterruptedException {
        return node.atAnyNode(() -> proveOnce(node, about, what), error -> false);
    }

    private Outcome.Proven proveOnce(QuorateClient node, About about, String what)
            throws RpcErrorException, IOException, InterruptedException {
        Outcome outcome = new OfflineVerifier(genesis).verify(fetch(node, about), trusted);
        if (outcome instanceof Outcome.Unproven refusal) {
            throw new UnprovenException(describe(refusal, what));
        }
        return (Outcome.Proven) outcome;
    }

    /** Describes a proven block. The node's word does not count here, so this applies its rule for a stale one. */
    public AsOf asOf(Height height, BlockTime time) {
        Duration expected = Progress.stallTimeout(genesis.parameters().blockInterval());
        boolean stale = System.currentTimeMillis() - time.millis() > expected.toMillis();
        return new AsOf(height, time, stale, genesis.chain());
    }
}
