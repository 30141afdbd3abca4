package io.quorate.node.health;

import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Recent blocks, rounds and votes as one node saw them, for display only. Other nodes may have seen them differently.
 * Immutable.
 *
 * @param blocks recent final blocks, lowest first
 * @param rounds recently entered rounds, oldest first
 * @param votes the last known vote of each validator in the newest epoch
 */
public record RecentViews(List<Finalized> blocks, List<Entered> rounds, Map<ValidatorIndex, LastVote> votes) {
    /** Copies the collections. */
    public RecentViews {
        blocks = List.copyOf(blocks);
        rounds = List.copyOf(rounds);
        votes = Collections.unmodifiableMap(new HashMap<>(votes));
    }

    /**
     * A final block.
     *
     * @param round the round that finalized the block
     * @param finalMillis when the block was final and on disk, by this machine's wall clock
     * @param latency time since the proposal was first seen, if it was
     */
    public record Finalized(
            Height height, Round round, int transactions, long finalMillis, Optional<Duration> latency) {}

    /**
     * A round that the node entered. Times count from the entry, and are negative for earlier events.
     *
     * @param proposed when the proposal was first seen, if it was
     * @param arrivals the counted votes and the certificates, in the order of their arrival
     */
    public record Entered(Round round, ValidatorIndex leader, Optional<Duration> proposed, List<Arrival> arrivals) {
        /** Copies the list. */
        public Entered {
            arrivals = List.copyOf(arrivals);
        }
    }

    /**
     * A vote that was counted, or a certificate that was formed or received.
     *
     * @param validator the vote's author; empty for a certificate
     */
    public record Arrival(Optional<ValidatorIndex> validator, VoteKind kind, Duration after) {}

    /**
     * A validator's last vote, and the time since the node learned of it, from the vote itself or from a certificate.
     */
    public record LastVote(Round round, VoteKind kind, Duration ago) {}
}
