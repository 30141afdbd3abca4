package io.quorate.node.rpc.methods;

import io.quorate.node.observe.RecentViews;
import io.quorate.api.json.Doc;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.api.json.Values;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The method {@code consensus.recent}: recent blocks and rounds with their timing, for the dashboard's charts. */
final class RecentMethods {
    private static final int MAX_ROUNDS = 32;

    private final NodeService node;
    private final InstantSource clock;

    RecentMethods(NodeService node, InstantSource clock) {
        this.node = node;
        this.clock = clock;
    }

    private record Recent(
            @Doc("this machine's clock, in milliseconds since 1970")
            long timeMillis,

            @Doc("final blocks, lowest first") List<BlockLine> blocks,

            @Doc("height of the newest final block since the node started")
            Optional<Height> newestHeight,

            @Doc("the last rounds, oldest first") List<RoundLine> rounds) {}

    private record BlockLine(
            @Doc("its height") Height height,
            @Doc("epoch of the finalization") Epoch epoch,
            @Doc("view of the finalization") View view,
            @Doc("number of transactions") int transactionCount,

            @Doc("when it was final and on disk, in milliseconds since 1970")
            long finalMillis,

            @Doc("time from first seeing its proposal until then")
            Optional<Long> latencyMicros) {
        static BlockLine of(RecentViews.Finalized block) {
            return new BlockLine(
                    block.height(),
                    block.round().epoch(),
                    block.round().view(),
                    block.transactions(),
                    block.finalMillis(),
                    block.latency().map(RecentMethods::micros));
        }
    }

    private record RoundLine(
            @Doc("its epoch") Epoch epoch,
            @Doc("its view") View view,
            @Doc("index of its leader") ValidatorIndex leader,

            @Doc("time from entering the round to seeing its proposal")
            Optional<Long> proposedMicros,

            @Doc("counted votes, in order of arrival") List<VoteArrival> votes,

            @Doc("formed or received certificates, in order of arrival")
            List<CertificateArrival> certificates) {
        static RoundLine of(RecentViews.Entered round) {
            return new RoundLine(
                    round.round().epoch(),
                    round.round().view(),
                    round.leader(),
                    round.proposed().map(RecentMethods::micros),
                    round.arrivals().stream()
                            .flatMap(vote -> vote.validator().stream()
                                    .map(index -> new VoteArrival(index, vote.kind(), micros(vote.after()))))
                            .toList(),
                    round.arrivals().stream()
                            .filter(arrival -> arrival.validator().isEmpty())
                            .map(quorum -> new CertificateArrival(quorum.kind(), micros(quorum.after())))
                            .toList());
        }
    }

    private record VoteArrival(
            @Doc("index of the validator") ValidatorIndex index,
            @Doc("kind of the vote") VoteKind kind,
            @Doc("time since the round was entered") long afterMicros) {}

    private record CertificateArrival(
            @Doc("kind of its votes") VoteKind kind,
            @Doc("time since the round was entered") long afterMicros) {}

    @RpcFunction("consensus.recent")
    @Doc("Recent events by this node's clock: the blocks that became final, and the last rounds with their votes in"
            + " order of arrival. Other nodes may have seen another order.")
    Recent recent(
            @Doc("the first block to return; the last few hundred are available") @Values(min = 0, fallback = "0")
                    long fromHeight,
            @Doc("how many of the last rounds to return, at most " + MAX_ROUNDS)
                    @Values(min = 0, max = MAX_ROUNDS, fallback = "8")
                    int rounds) {
        RecentViews recent = node.recent(rounds);
        List<RecentViews.Finalized> blocks = recent.blocks();
        return new Recent(
                clock.millis(),
                blocks.stream()
                        .filter(block -> block.height().number() >= fromHeight)
                        .map(BlockLine::of)
                        .toList(),
                blocks.stream().skip(Math.max(0, blocks.size() - 1)).findFirst().map(RecentViews.Finalized::height),
                recent.rounds().stream().map(RoundLine::of).toList());
    }

    private static long micros(Duration time) {
        return TimeUnit.NANOSECONDS.toMicros(time.toNanos());
    }
}
