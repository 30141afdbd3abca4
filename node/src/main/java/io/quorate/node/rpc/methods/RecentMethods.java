package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ConsensusAnswers.BlockLine;
import io.quorate.api.rpc.ConsensusAnswers.CertificateArrival;
import io.quorate.api.rpc.ConsensusAnswers.Recent;
import io.quorate.api.rpc.ConsensusAnswers.RoundLine;
import io.quorate.api.rpc.ConsensusAnswers.VoteArrival;
import io.quorate.node.health.RecentViews;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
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

    @RpcFunction(value = "consensus.recent", scope = Scope.READ)
    @Doc("Recent blocks, rounds and votes, in the order and at the times that this node saw them.")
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
                        .map(RecentMethods::blockLineOf)
                        .toList(),
                blocks.stream().skip(Math.max(0, blocks.size() - 1)).findFirst().map(RecentViews.Finalized::height),
                recent.rounds().stream().map(RecentMethods::roundLineOf).toList());
    }

    private static long micros(Duration time) {
        return TimeUnit.NANOSECONDS.toMicros(time.toNanos());
    }

    private static BlockLine blockLineOf(RecentViews.Finalized block) {
        return new BlockLine(
                block.height(),
                block.round().epoch(),
                block.round().view(),
                block.transactions(),
                block.finalMillis(),
                block.latency().map(RecentMethods::micros));
    }

    private static RoundLine roundLineOf(RecentViews.Entered round) {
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
