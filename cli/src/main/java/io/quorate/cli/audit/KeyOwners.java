package io.quorate.cli.audit;

import io.quorate.chain.staking.KeyOwnerClaim;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.Chains;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the members that consensus keys belong to. The examined nodes are under suspicion, so a name counts only if it
 * is in the genesis file, or is proven under a block that a quorum has certified.
 *
 * @param trusted the block from which proofs must start; without one they start at genesis
 */
record KeyOwners(Genesis genesis, Optional<TrustedBlock> trusted, List<Prover> nodes) {
    /** A node that is asked for the receipt of a {@link KeyOwnerClaim}. */
    interface Prover {
        /** Returns the unverified receipt, starting at a height or at genesis; empty if the node gives none. */
        Optional<Receipt> keyOwner(PublicKey key, Optional<Height> from);
    }

    /** Builds the receipts of a stopped node. */
    static Prover proverOf(BlockStore store, Genesis genesis) {
        return (key, from) -> {
            try (StateSnapshot state = store.snapshot()) {
                return KeyOwnerClaim.of(state, key)
                        .map(claim -> new ReceiptBuilder(store, genesis).build(state.height(), claim, from))
                        .flatMap(built -> built instanceof ReceiptBuilder.Built.Ready ready
                                ? Optional.of(ready.receipt())
                                : Optional.empty());
            } catch (RuntimeException e) {
                // A forged disk can break any invariant of the store, and must not suppress the report.
                return Optional.empty();
            }
        };
    }

    /** Returns the name of a key's member; empty if no node proves one, or if forks prove different ones. */
    Optional<String> name(PublicKey key) {
        for (var founder : genesis.members()) {
            if (founder.consensusKey().equals(key)) {
                return Optional.of(founder.name());
            }
        }
        ReceiptVerifier verifier = new ReceiptVerifier(genesis, Chains.votes(genesis), KeyOwnerClaim::stateKey);
        Set<String> names = new TreeSet<>();
        for (Prover node : nodes) {
            Optional<Receipt> receipt = node.keyOwner(key, trusted.map(TrustedBlock::height));
            if (receipt.isPresent() && verifier.verify(receipt.get(), trusted) instanceof Outcome.Proven proven) {
                KeyOwnerClaim.member(proven.claim(), key).ifPresent(names::add);
            }
        }
        return names.size() == 1 ? names.stream().findFirst() : Optional.empty();
    }
}
