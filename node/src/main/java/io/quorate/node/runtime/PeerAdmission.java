package io.quorate.node.runtime;

import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.admission.AdmissionPolicy;
import io.quorate.network.p2p.admission.AdmissionPolicy.Mode;
import io.quorate.network.p2p.admission.Roster;
import io.quorate.node.config.NodeConfig;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.BlockHeader;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Keeps the network's admission policy up to date with the chain, so that no event loop reads the state. */
final class PeerAdmission {
    private final Mode mode;
    private final PeerNetwork network;
    private final BlockStore store;
    private final Supplier<EpochSets> sets;
    private final Predicate<BlockHeader> isOutdated;
    private final RosterReader rosters = new RosterReader();

    /** Whether the verdict on the age of the last policy's block has changed since. */
    private volatile BooleanSupplier ageChanged = () -> false;

    /** @param isOutdated whether a node that follows a live chain would have a later block than this one */
    PeerAdmission(
            NodeConfig config,
            PeerNetwork network,
            BlockStore store,
            Supplier<EpochSets> sets,
            Predicate<BlockHeader> isOutdated) {
        this.mode = mode(config);
        this.network = network;
        this.store = store;
        this.sets = sets;
        this.isOutdated = isOutdated;
    }

    /** The policy of a node that has no state yet. */
    static AdmissionPolicy atGenesis(NodeConfig config) {
        return new AdmissionPolicy(mode(config), RosterReader.ofGenesis(config.genesis()), false);
    }

    private static Mode mode(NodeConfig config) {
        return config.network().peers() == NodeConfig.Peers.MEMBERS ? Mode.CLOSED : Mode.OPEN;
    }

    /** Whether the passing of time calls for a {@link #refresh}, as it does when the chain stalls. Reads no state. */
    boolean isRefreshDue() {
        return ageChanged.getAsBoolean();
    }

    /** Call before the network starts, after final blocks, and when the operator has named further peers. */
    synchronized void refresh() {
        // The head is read first, so that the roster is at least as recent as the block that makes it fresh.
        BlockHeader head = store.head().orElseThrow().block().header();
        boolean fresh = !isOutdated.test(head);
        Roster roster;
        try (StateSnapshot state = store.snapshot()) {
            roster = rosters.read(state, sets.get(), network.named());
        }
        network.admit(new AdmissionPolicy(mode, roster, fresh));
        ageChanged = () -> fresh == isOutdated.test(head);
    }
}
