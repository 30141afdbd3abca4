package io.quorate.simulator.cluster;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;

/**
 * Receives the events of a run, for reports and diagrams, and cannot influence it. Times are in microseconds from the
 * start. A machine is one simulated node; a validator with twins has two.
 */
public interface RunObserver {
    /** Ignores all events. */
    RunObserver NONE = new RunObserver() {};

    /** A run begins. {@code roles} stays valid during the run. */
    default void begins(Scenario scenario, NodeRoles roles) {}

    /** Whether the run may end early. */
    default boolean hasSeenEnough() {
        return false;
    }

    /** A message leaves a machine and will arrive at another. */
    default void sent(long now, int from, int to, Message message, long arrives) {}

    /** A message arrives. */
    default void delivered(long now, int from, int to, Message message) {}

    /** A machine penalizes a peer for a fault. */
    default void penalized(long now, int machine, int peer, PeerFault peerFault) {}

    /** A message is lost on its way. */
    default void lost(long now, int from, int to, Message message) {}

    /** A machine checked signatures of votes, or sent bytes. Only runs with costs report this. */
    default void spent(int machine, long checks, long bytes) {}

    /** An honest machine has used a core for some microseconds. Only runs in which computing takes time report this. */
    default void computed(long micros) {}

    /** A machine has set a timer. */
    default void armed(int machine, Timer timer, long expires) {}

    /** A write on the timely network has become final, or its bound has passed. */
    default void wrote(long micros, long boundMicros) {}

    /** The shortest and the longest view timer of the honest validators, now and then during the timed writes of a plan. */
    default void timed(long shortestMicros, long longestMicros) {}

    /** By how much an honest node is further behind than the time for which it was down explains, at the same moments. */
    default void lagged(long micros) {}

    /** The steady load of a plan has ended, and this share of it was refused although the network had room for it. */
    default void refusedNeedlessly(double share) {}

    /** A machine entered a round. */
    default void entered(long now, int machine, Round round, int leader) {}

    /** A machine made a proposal, or received it first. */
    default void proposed(long now, int machine, Round round, Block block) {}

    /** A machine formed or received a certificate. */
    default void certified(long now, int machine, Certificate certificate) {}

    /** A machine finalized a block. */
    default void finalized(long now, int machine, Round round, Block block) {}

    /** The first honest machine committed a block. The state after it may only be read during this call. */
    default void committed(Commit commit, ReadableState state) {}

    /** A machine found a proposal invalid. */
    default void invalid(long now, int machine, Round round, Block block, String reason) {}

    /** A machine added evidence to its pool, found by itself or received. */
    default void evidenceFound(long now, int machine, Evidence evidence) {}

    /** A machine has ended a step with a tick. The replica may only be read, and only during this call. */
    default void ticked(long now, int machine, Replica replica) {}

    /** The status of a machine's snapshot sync changed. */
    default void syncing(long now, int machine, SyncStatus status) {}

    /** A machine stopped. */
    default void stopped(long now, int machine, String why) {}

    /** A machine started. */
    default void started(long now, int machine) {}

    /** A machine may stop, since a quorum has the block of its halt height. */
    default void halted(long now, int machine, Height height) {}

    /** A fault is injected. */
    default void fault(long now, Fault fault) {}

    /** A stand-in answers in place of a heuristic. */
    default void stoodIn(Heuristic heuristic) {}

    /** The network heals. */
    default void healed(long now) {}
}
