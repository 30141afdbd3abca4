package io.quorate.node.health;

import io.quorate.network.memory.BoundedMap;
import io.quorate.node.health.RecentViews.Arrival;
import io.quorate.node.health.RecentViews.Entered;
import io.quorate.node.health.RecentViews.Finalized;
import io.quorate.node.health.RecentViews.LastVote;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/**
 * Records recent events of the replica and returns them as {@link RecentViews}. One thread at a time writes to ring
 * buffers without waiting for readers; any thread reads.
 */
public final class RecentObserver implements Observer {
    static final int MAX_BLOCKS = 256;

    /** Rounds, proposals, votes and certificates together: enough for some hundred rounds of a few validators. */
    static final int MAX_EVENTS = 4_096;

    private static final int MAX_PROPOSALS = 256;

    private final LongSupplier nanos;
    private final InstantSource clock;
    private final RecentItems<Finalized> blocks = new RecentItems<>(MAX_BLOCKS);
    private final RecentItems<Event> events = new RecentItems<>(MAX_EVENTS);
    /** The last vote of each validator in the newest epoch. */
    private final ConcurrentSkipListMap<ValidatorIndex, SeenVote> votes = new ConcurrentSkipListMap<>();

    private Epoch newest = Round.GENESIS.epoch();
    /** When each proposal was first seen; the oldest is evicted first. Only the writer uses this. */
    private final Map<BlockId, Long> proposals = BoundedMap.fifo(MAX_PROPOSALS);

    private sealed interface Event {
        Round round();

        long at();

        record RoundEntered(Round round, long at, ValidatorIndex leader) implements Event {}

        record ProposalSeen(Round round, long at) implements Event {}

        record Arrived(Round round, long at, VoteKind kind, Optional<ValidatorIndex> validator) implements Event {}
    }

    private record SeenVote(Round round, VoteKind kind, long at) {}

    /**
     * Creates an observer without events.
     *
     * @param nanos a monotonic clock
     * @param clock the wall clock
     */
    public RecentObserver(LongSupplier nanos, InstantSource clock) {
        this.nanos = nanos;
        this.clock = clock;
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        events.add(new Event.RoundEntered(round, nanos.getAsLong(), leader));
    }

    @Override
    public void proposed(Round round, ValidatorIndex leader, Block block) {
        long now = nanos.getAsLong();
        proposals.putIfAbsent(block.id(), now);
        events.add(new Event.ProposalSeen(round, now));
    }

    @Override
    public void counted(Vote vote) {
        long now = nanos.getAsLong();
        Round round = vote.subject().round();
        VoteKind kind = vote.subject().kind();
        events.add(new Event.Arrived(round, now, kind, Optional.of(vote.validator())));
        updateLastVote(vote.validator(), new SeenVote(round, kind, now));
    }

    /** The vote is unverified: it shows that the validator is active, but does not count as an arrival in the round. */
    @Override
    public void heard(Vote vote) {
        updateLastVote(
                vote.validator(),
                new SeenVote(vote.subject().round(), vote.subject().kind(), nanos.getAsLong()));
    }

    @Override
    public void certified(Certificate certificate) {
        long now = nanos.getAsLong();
        events.add(new Event.Arrived(certificate.round(), now, certificate.kind(), Optional.empty()));
        Signers signers = certificate.signers();
        for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
            updateLastVote(new ValidatorIndex(i), new SeenVote(certificate.round(), certificate.kind(), now));
        }
    }

    /**
     * Updates a validator's last vote. Clears the votes at a new epoch, because an index then means another validator.
     */
    private void updateLastVote(ValidatorIndex validator, SeenVote vote) {
        int order = vote.round().epoch().compareTo(newest);
        if (order > 0) {
            newest = vote.round().epoch();
            votes.clear();
        }
        SeenVote last = votes.get(validator);
        boolean later = last == null
                || vote.round().isAfter(last.round())
                || (vote.round().equals(last.round())
                        && vote.kind().code() > last.kind().code());
        if (order >= 0 && later) {
            votes.put(validator, vote);
        }
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Application.Event> applicationEvents,
            Optional<Certificate> certificate) {
        Optional<Duration> latency = Optional.ofNullable(proposals.remove(block.id()))
                .map(seen -> Duration.ofNanos(nanos.getAsLong() - seen));
        blocks.add(new Finalized(block.height(), round, block.header().transactionCount(), clock.millis(), latency));
    }

    /**
     * Returns the recorded events.
     *
     * @param rounds maximum number of rounds to return
     */
    public RecentViews recent(int rounds) {
        Map<ValidatorIndex, LastVote> last = new TreeMap<>();
        long now = nanos.getAsLong();
        votes.forEach((validator, vote) -> last.put(
                validator, new LastVote(vote.round(), vote.kind(), Duration.ofNanos(Math.max(0, now - vote.at())))));
        return new RecentViews(blocks.items(), lastRounds(rounds), last);
    }

    private List<Entered> lastRounds(int limit) {
        if (limit == 0) {
            return List.of();
        }
        TreeMap<Round, Event.RoundEntered> entered = new TreeMap<>();
        TreeMap<Round, List<Event>> rest = new TreeMap<>();
        for (Event event : events.items()) {
            if (event instanceof Event.RoundEntered begun) {
                entered.put(begun.round(), begun);
            } else {
                rest.computeIfAbsent(event.round(), _ -> new ArrayList<>()).add(event);
            }
        }
        while (entered.size() > limit) {
            entered.pollFirstEntry();
        }
        return entered.values().stream()
                .map(begun -> seen(begun, rest.getOrDefault(begun.round(), List.of())))
                .toList();
    }

    private static Entered seen(Event.RoundEntered begun, List<Event> rest) {
        Optional<Duration> proposed = Optional.empty();
        List<Arrival> arrivals = new ArrayList<>();
        for (Event event : rest) {
            Duration after = Duration.ofNanos(event.at() - begun.at());
            if (event instanceof Event.Arrived arrived) {
                arrivals.add(new Arrival(arrived.validator(), arrived.kind(), after));
            } else if (proposed.isEmpty()) {
                proposed = Optional.of(after);
            }
        }
        return new Entered(begun.round(), begun.leader(), proposed, arrivals);
    }
}
