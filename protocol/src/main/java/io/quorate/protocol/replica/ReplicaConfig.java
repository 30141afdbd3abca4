package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.BlockMemory;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The configuration of a replica.
 *
 * @param doppelgangerCheck whether it listens for another node with its key before it signs; see {@link StartupGuard}
 * @param signsAtOnce whether it signs at once, without asking for its earlier votes or minding unknown ones. Only simulations set this
 * @param filter replaces the answers of the heuristics. Only simulations set this
 * @param haltHeight the replica halts once the block of this height is final; see {@link Halt}
 * @param opening the transactions with which it begins block 1, if it proposes that
 */
public record ReplicaConfig(
        Genesis genesis,
        MempoolConfig mempool,
        boolean doppelgangerCheck,
        boolean signsAtOnce,
        Optional<Height> haltHeight,
        BlockMemory blockMemory,
        HeuristicFilter filter,
        Function<BlockTime, List<Transaction>> opening) {
    /** Creates a configuration without a doppelganger check and without a halt height. */
    public ReplicaConfig(Genesis genesis, MempoolConfig mempool) {
        this(genesis, mempool, false, false, Optional.empty(), BlockMemory.FULL, HeuristicFilter.NONE, _ -> List.of());
    }

    public ReplicaConfig withDoppelgangerCheck(boolean check) {
        return new ReplicaConfig(genesis, mempool, check, signsAtOnce, haltHeight, blockMemory, filter, opening);
    }

    /** Returns this configuration for a replica that signs at once. */
    public ReplicaConfig resuming() {
        return new ReplicaConfig(genesis, mempool, doppelgangerCheck, true, haltHeight, blockMemory, filter, opening);
    }

    /** Returns this configuration with another halt height. */
    public ReplicaConfig haltingAt(Optional<Height> height) {
        return new ReplicaConfig(
                genesis, mempool, doppelgangerCheck, signsAtOnce, height, blockMemory, filter, opening);
    }

    /** Returns this configuration with another limit for the blocks that are not final. */
    public ReplicaConfig withBlockMemory(BlockMemory memory) {
        return new ReplicaConfig(genesis, mempool, doppelgangerCheck, signsAtOnce, haltHeight, memory, filter, opening);
    }

    /** Returns this configuration with stand-ins for the heuristics. */
    public ReplicaConfig withFilter(HeuristicFilter standIns) {
        return new ReplicaConfig(
                genesis, mempool, doppelgangerCheck, signsAtOnce, haltHeight, blockMemory, standIns, opening);
    }

    /** Returns this configuration with transactions for block 1. They never enter a mempool, so they cannot reach a chain that has begun. */
    public ReplicaConfig openingWith(Function<BlockTime, List<Transaction>> transactions) {
        return new ReplicaConfig(
                genesis, mempool, doppelgangerCheck, signsAtOnce, haltHeight, blockMemory, filter, transactions);
    }
}
