package io.quorate.simulator.cluster;

import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.VoteKind;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scenario.BehaviorKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Checks on one honest node that an answer is never dropped, and is not late (network.md, How long an answer waits). A block
 * that an honest peer requests must leave the node within the bound, and a requested block that arrives from an honest peer must
 * reach the replica. What happens between the two nodes is up to the scenario.
 */
final class AnswerCheck {
    /** The time that busy processors and slow disks may add. */
    private static final long COMPUTING_MICROS = 5_000_000;

    private static final int BLOCKS_PER_ANSWER = 6;
    private static final int CONNECTIONS_PER_ACCOUNT = 2;

    /** What the turns that run out let an account with further connections send. */
    private static final long OVERDUE_BYTES_PER_SECOND = 128 * 1024;

    private record Awaited(int peer, BlockId block, long since) {}

    private final World world;
    private final SimulatedNode node;
    private final List<Awaited> toSend = new ArrayList<>();
    private final List<Awaited> toHandle = new ArrayList<>();

    /** The answers that have left in the last Delta, with which a request merges. */
    private final List<Awaited> inTransit = new ArrayList<>();

    AnswerCheck(World world, SimulatedNode node) {
        this.world = world;
        this.node = node;
    }

    /** A message has arrived from a connected peer, and was admitted. */
    void received(SimulatedNode from, Message message) {
        if (!node.isHonest() || !from.isHonest()) {
            return;
        }
        switch (message) {
            case Message.BlockRequest request -> requested(from.number(), request.block());
            case Message.BlockResponse response when response.byId() -> answered(from.number(), response.block());
            case Message.VoteMessage vote
            when vote.vote().subject().kind() == VoteKind.NOTARIZE
                    && from.keys().isOwn(vote.vote()) ->
                end(toSend, from.number(), vote.vote().subject().block());
            default -> {}
        }
    }

    private void requested(int peer, BlockId block) {
        long now = world.queue().now();
        long delta = deltaMicros();
        inTransit.removeIf(answer -> now - answer.since() > delta);
        boolean merges = inTransit.stream()
                .anyMatch(answer -> answer.peer() == peer && answer.block().equals(block));
        if (!merges && holds(block)) {
            long blocks = 1
                    + toSend.stream()
                            .filter(each -> each.peer() == peer)
                            .map(Awaited::block)
                            .distinct()
                            .count();
            await(toSend, new Awaited(peer, block, now), blocks, () -> holds(block), "has not sent");
        }
    }

    private void answered(int peer, Block block) {
        // A block of another epoch may wait until that begins.
        BooleanSupplier isCurrent =
                () -> epoch().equals(Optional.of(block.header().epoch())) && !node.lacksUpgrade();
        if (isCurrent.getAsBoolean()) {
            await(toHandle, new Awaited(peer, block.id(), world.queue().now()), 0, isCurrent, "has not handled");
        }
    }

    private void await(List<Awaited> list, Awaited awaited, long blocks, BooleanSupplier stillApplies, String failure) {
        list.add(awaited);
        node.after(COMPUTING_MICROS + blocks * microsPerAnswer(), () -> {
            if (list.remove(awaited)
                    && !node.hasStalledDisk()
                    && !world.blocksReplicaOf(node)
                    && stillApplies.getAsBoolean()) {
                throw new Violation(
                        Invariant.ANSWERED,
                        "node " + node.number() + " " + failure + " the requested block " + awaited.block()
                                + " on its connection to node " + awaited.peer() + " after "
                                + (world.queue().now() - awaited.since()) / 1_000 + " ms");
            }
        });
    }

    private long microsPerAnswer() {
        long speed = world.network().bytesPerSecond(node.number());
        if (speed == 0) {
            return 0;
        }
        long crowds = world.machines().stream()
                .filter(other -> other.behaves(BehaviorKind.FLOOD))
                .count();
        long connections = world.machines().size() - 1 + CONNECTIONS_PER_ACCOUNT * crowds;
        long bytes = (long) BLOCKS_PER_ANSWER * world.genesis().limits().bytes();
        return 1_000_000 * bytes * connections / Math.max(1, speed - crowds * OVERDUE_BYTES_PER_SECOND);
    }

    /** The last byte of a message has left the node. */
    void sent(int to, Message message) {
        if (message instanceof Message.BlockResponse response && response.byId()) {
            inTransit.add(new Awaited(to, response.block().id(), node.cores().nowMicros()));
            end(toSend, to, response.block().id());
        } else if (message instanceof Message.BlockTransactions part) {
            end(toSend, to, part.block());
        } else if (TrafficClass.of(message) == TrafficClass.PROPOSALS) {
            end(toSend, to, message.carriedVote().orElseThrow().subject().block());
        }
    }

    /** The replica takes a message of a peer. */
    void handled(int from, Message message) {
        if (message instanceof Message.BlockResponse response) {
            end(toHandle, from, response.block().id());
        }
    }

    private static void end(List<Awaited> list, int peer, BlockId block) {
        if (!list.isEmpty()) {
            list.removeIf(each -> each.peer() == peer && each.block().equals(block));
        }
    }

    void disconnected(int peer) {
        toSend.removeIf(each -> each.peer() == peer);
    }

    /** The node has stopped, could not work for a while, or has a slower uplink than the bounds have assumed. */
    void excuseAll() {
        toSend.clear();
        toHandle.clear();
    }

    private boolean holds(BlockId block) {
        return node.replica().filter(replica -> replica.holds(block)).isPresent()
                || BlockStore.ifReadable(() -> node.history().block(block)).isPresent();
    }

    private Optional<Epoch> epoch() {
        return node.replica().map(replica -> replica.round().epoch());
    }

    private long deltaMicros() {
        return 1_000
                * node.replica()
                        .orElseThrow()
                        .snapshot()
                        .rules()
                        .parameters()
                        .delta()
                        .toMillis();
    }
}
