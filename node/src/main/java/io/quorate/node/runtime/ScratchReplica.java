package io.quorate.node.runtime;

import io.quorate.chain.Chain;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.files.MemoryDirectory;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.util.Optional;

/** Creates replicas that have no peers and no timers, and whose signing journal is in memory. */
public final class ScratchReplica {
    private static final JournalLimits JOURNAL = new JournalLimits(8_192, 8_192);

    private ScratchReplica() {}

    /**
     * Creates a replica that has not started.
     *
     * @param keys must not be those of a real validator, because nothing records what they sign
     */
    public static Replica of(Genesis genesis, Chain chain, BlockStore store, VotingKeys keys) {
        ReplicaPorts ports = new ReplicaPorts(
                Network.NONE,
                PeerLimits.ofValidators(System::nanoTime),
                (from, block) -> {},
                (timer, delay) -> {},
                store,
                FileSigningJournal.open(new MemoryDirectory(Runnable::run), genesis.chain(), JOURNAL, Runnable::run),
                chain,
                keys,
                Optional.empty(),
                new Observer() {});
        return new Replica(
                new ReplicaConfig(genesis, NodeContext.mempool(MemoryBudget.MINIMUM)),
                ports,
                Verifier.of(genesis, Chains.votes(genesis), SignatureSchemes.ed25519()));
    }
}
