package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.memory.BoundedMap;
import io.quorate.node.health.ValidatorHealth.Connection;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Records what each validator sends: when it votes, the timestamps of its proposals, and how many signatures. Entries
 * are indexed by key, so they outlast an epoch. Thread-safe; the lock is never held while the store is read.
 */
public final class ValidatorActivity implements Observer {
    static final Duration FLOOD_WINDOW = Duration.ofSeconds(5);
    /** Signatures per second that are never reported as a flood. */
    private static final long FLOOD_BASE_RATE = 2_000;
    /** Above that rate, this multiple of the chain's need is a flood. */
    private static final long FLOOD_FACTOR = 4;

    private static final Duration MIN_SILENCE = Duration.ofSeconds(15);
    /**
     * Relayed votes may arrive only every ten rounds (consensus.md, Nullify), and an idle round takes a block interval.
     */
    private static final int SILENCE_INTERVALS = 12;

    /** The votes that a validator sent before its connection ended may still be in queues for this long. */
    private static final Duration IN_FLIGHT = Duration.ofSeconds(1);

    private static final int MAX_BLOCK_TIMES = 1_024;
    private static final int MAX_ROUNDS = 1_024;

    private final ValidatorNames names;
    private final Predicate<PublicKey> isOwn;
    private final Supplier<Duration> blockInterval;
    private final LongSupplier nanos;
    private final InstantSource wall;
    private final Map<PublicKey, Activity> table = new TreeMap<>();
    private final Map<BlockId, Long> blockTimes = BoundedMap.fifo(MAX_BLOCK_TIMES);

    /** When the first vote of each recent round arrived. */
    private final NavigableMap<Round, Long> firstVotes = new TreeMap<>();

    private Round current = Round.GENESIS;
    private Round latestVoted = Round.GENESIS;
    private boolean wasFinalizing;
    private boolean behind;
    private long windowStartNanos;
    /** The signatures in the certificates and finalized blocks of this window. */
    private long usefulSignatures;

    private record Moment(Round round, long nanos) {}

    private static final class Activity {
        final ClockSamples clock = new ClockSamples();
        /** The latest round in which it has voted. */
        Round round = Round.GENESIS;

        /** The latest round in which it has voted to nullify. */
        Round nullified = Round.GENESIS;

        /** Since when this node has followed the chain without a connection to it. */
        Optional<Moment> unconnected = Optional.empty();

        /** When its last vote arrived, or when the round of that vote ended, if that was earlier. */
        Optional<Long> voted = Optional.empty();
        /** When another validator first voted in a later round. */
        Optional<Long> overtaken = Optional.empty();
        /** Whether one of its votes has ever arrived outside a certificate. */
        boolean direct;
        /** Signatures received in this window; empty without a message. */
        Optional<Long> signatures = Optional.empty();

        Optional<Long> floodRate = Optional.empty();
    }

    /**
     * Starts without measurements.
     *
     * @param isOwn whether a consensus key is this node's
     * @param blockInterval returns that of the current epoch
     * @param nanos a monotonic clock
     */
    public ValidatorActivity(
            ValidatorNames names,
            Predicate<PublicKey> isOwn,
            Supplier<Duration> blockInterval,
            LongSupplier nanos,
            InstantSource wall) {
        this.names = names;
        this.isOwn = isOwn;
        this.blockInterval = blockInterval;
        this.nanos = nanos;
        this.wall = wall;
        this.windowStartNanos = nanos.getAsLong();
    }

    private Activity of(PublicKey validator) {
        return table.computeIfAbsent(validator, key -> new Activity());
    }

    /** Counts the signatures of a message from a current validator, whether or not they will be verified. */
    public synchronized void received(PublicKey validator, long signatures) {
        Activity activity = of(validator);
        activity.signatures = Optional.of(activity.signatures.orElse(0L) + signatures);
    }

    @Override
    public synchronized void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        current = round;
    }

    @Override
    public void proposed(Round round, ValidatorIndex leader, Block block) {
        Optional<PublicKey> proposer =
                names.set(round.epoch()).map(set -> set.get(leader).key()).filter(isOwn.negate());
        long time = block.header().time().millis();
        synchronized (this) {
            Long parentTime = blockTimes.get(block.header().parent());
            boolean isNew = blockTimes.putIfAbsent(block.id(), time) == null;
            // A block that names another proposer is invalid, or is an earlier block proposed again.
            if (isNew
                    && !behind
                    && parentTime != null
                    && proposer.isPresent()
                    && block.header().proposer().equals(leader)) {
                of(proposer.get()).clock.add(wall.millis(), time, parentTime);
            }
        }
    }

    @Override
    public void cast(Vote vote) {
        heard(vote);
    }

    @Override
    public void counted(Vote vote) {
        heard(vote);
    }

    @Override
    public void heard(Vote vote) {
        Round round = vote.subject().round();
        names.set(round.epoch()).ifPresent(set -> recordVote(set, vote.subject(), vote.validator(), true));
    }

    @Override
    public void certified(Certificate certificate) {
        Optional<ValidatorSet> set = names.set(certificate.round().epoch());
        Signers signers = certificate.signers();
        synchronized (this) {
            usefulSignatures += certificate.signatures().size();
            for (int i = signers.nextAfter(-1); i >= 0 && set.isPresent(); i = signers.nextAfter(i)) {
                recordVote(set.get(), certificate.subject(), new ValidatorIndex(i), false);
            }
        }
    }

    @Override
    public synchronized void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        usefulSignatures += block.transactions().size();
    }

    private synchronized void recordVote(ValidatorSet set, VoteSubject subject, ValidatorIndex voter, boolean direct) {
        if (!set.contains(voter)) {
            return;
        }
        // One validator's vote in a future round must not make all others look silent.
        Round round = direct && subject.round().isAfter(current) ? current : subject.round();
        Optional<Long> now = Optional.of(nanos.getAsLong());
        if (round.isAfter(latestVoted)) {
            latestVoted = round;
            firstVotes.put(round, now.orElseThrow());
            if (firstVotes.size() > MAX_ROUNDS) {
                firstVotes.pollFirstEntry();
            }
            for (Validator validator : set.validators()) {
                Activity other = of(validator.key());
                other.overtaken = other.overtaken.or(() -> now);
            }
            if (table.size() > set.size()) {
                table.keySet().removeIf(key -> set.indexOf(key).isEmpty());
            }
        }
        Activity activity = of(set.get(voter).key());
        if (activity.round.isAfter(round) || firstVotes.floorKey(round) == null) {
            return;
        }
        // Anybody can replay an old vote, so it shows only that its author was alive until the next round began.
        activity.overtaken = Optional.ofNullable(firstVotes.higherEntry(round)).map(Map.Entry::getValue);
        activity.voted = activity.overtaken.or(() -> now);
        activity.round = round;
        if (subject.kind() == VoteKind.NULLIFY) {
            activity.nullified = round;
        }
        activity.direct |= direct;
    }

    /** A node that is behind reads old proposals, whose age would look like an offset of its own clock. */
    synchronized void setBehind(boolean isBehind) {
        behind = isBehind;
    }

    /** How far the local clock is ahead of the majority of a set; zero until measured. */
    synchronized Duration localClockOffset(ValidatorSet set) {
        return Duration.ofMillis(-majorityClock(set).orElse(0L));
    }

    private Optional<Long> majorityClock(ValidatorSet set) {
        return ClockSamples.majority(
                set.validators().stream()
                        .flatMap(validator -> of(validator.key()).clock.estimate().stream())
                        .toList(),
                set.size());
    }

    /** The health of the members of the current set, in order. */
    List<ValidatorHealth> assess(
            ValidatorSet set, Optional<ValidatorIndex> self, List<PeerSummary> peers, Progress progress) {
        List<String> labels = names.of(set);
        Map<PublicKey, Connection> connections = connections(peers);
        self.ifPresent(index -> connections.put(set.get(index).key(), Connection.CONNECTED));
        Duration interval = blockInterval.get();
        long silenceNanos = Math.max(
                MIN_SILENCE.toNanos(), interval.multipliedBy(SILENCE_INTERVALS).toNanos());
        long recentNanos = Progress.stallTimeout(interval).toNanos();
        boolean finalizing = progress == Progress.FINALIZING;
        // A node that is behind or isolated cannot tell who votes now.
        boolean seesVotes = !progress.isBehind() && !peers.stream().allMatch(PeerSummary::isSilent);
        List<ValidatorHealth> validators = new ArrayList<>();
        synchronized (this) {
            long now = nanos.getAsLong();
            forgetCatchUpVotes(finalizing);
            closeFloodWindow(set.size(), now);
            Optional<Long> majority = majorityClock(set);
            for (ValidatorIndex index : set.indexes()) {
                Activity activity = of(set.get(index).key());
                Connection connection = connections.getOrDefault(set.get(index).key(), Connection.DISCONNECTED);
                boolean reachable = connection == Connection.CONNECTED && !progress.isBehind();
                Optional<Duration> silence = activity.overtaken
                        .filter(since -> seesVotes && now - since >= silenceNanos)
                        .map(since -> Duration.ofNanos(now - activity.voted.orElse(since)));
                if (connection == Connection.CONNECTED || !seesVotes) {
                    activity.unconnected = Optional.empty();
                } else if (finalizing && activity.unconnected.isEmpty()) {
                    activity.unconnected = Optional.of(new Moment(latestVoted, now));
                }
                boolean relayed = silence.isEmpty() && isRelayed(activity, finalizing);
                // On a stalled chain a certificate may be old, and an old vote counts while its voter is reachable.
                boolean active = (finalizing || activity.direct || reachable)
                        && activity.voted
                                .filter(at -> now - at < recentNanos || (reachable && silence.isEmpty()))
                                .isPresent();
                Optional<Duration> offset = majority.flatMap(
                        time -> activity.clock.estimate().map(clock -> Duration.ofMillis(clock.aheadOf(time))));
                validators.add(new ValidatorHealth(
                        index,
                        labels.get(validators.size()),
                        set.get(index).power(),
                        relayed ? Connection.RELAYED : connection,
                        active || relayed,
                        silence,
                        offset,
                        activity.floodRate));
            }
        }
        return validators;
    }

    /**
     * Whether a validator has gone on voting without a connection to this node. Earlier votes do not count, so one that
     * stops is missing as soon as its connection ends. On a stalled chain a running validator votes to nullify the last
     * view, and has nothing new to send after that.
     */
    private boolean isRelayed(Activity activity, boolean finalizing) {
        if (activity.unconnected.isEmpty() || activity.voted.isEmpty()) {
            return false;
        }
        Moment since = activity.unconnected.get();
        return activity.round.isAfter(since.round())
                && activity.voted.get() - since.nanos() >= IN_FLIGHT.toNanos()
                && (finalizing || activity.nullified.equals(latestVoted));
    }

    private static Map<PublicKey, Connection> connections(List<PeerSummary> peers) {
        Map<PublicKey, Connection> best = new TreeMap<>();
        for (PeerSummary peer : peers) {
            peer.key()
                    .filter(key -> !peer.isSilent() || !best.containsKey(key))
                    .ifPresent(key -> best.put(key, peer.isSilent() ? Connection.UNRESPONSIVE : Connection.CONNECTED));
        }
        return best;
    }

    /** The certificates received during catch-up do not show who votes now. */
    private void forgetCatchUpVotes(boolean finalizing) {
        if (finalizing && !wasFinalizing) {
            for (Activity activity : table.values()) {
                if (!activity.direct && activity.overtaken.isPresent()) {
                    activity.voted = Optional.empty();
                }
            }
        }
        wasFinalizing = finalizing;
    }

    /**
     * A flood proves no fault, so it is only reported; fair queueing is the defence. The chain's need is the higher of
     * two estimates: what this node finalizes, which covers a peer that serves old blocks, and what the median
     * validator sends, which covers a busy peer while this node is stalled.
     */
    private void closeFloodWindow(int setSize, long now) {
        if (now - windowStartNanos < FLOOD_WINDOW.toNanos()) {
            return;
        }
        double seconds = (now - windowStartNanos) / 1e9;
        List<Long> counts = table.values().stream()
                .flatMap(activity -> activity.signatures.stream())
                .sorted()
                .toList();
        long median = counts.isEmpty() ? 0 : counts.get((counts.size() - 1) / 2);
        double limit = FLOOD_BASE_RATE * seconds + FLOOD_FACTOR * Math.max(usefulSignatures, setSize * median);
        for (Activity activity : table.values()) {
            activity.floodRate =
                    activity.signatures.filter(count -> count > limit).map(count -> Math.round(count / seconds));
            activity.signatures = Optional.empty();
        }
        usefulSignatures = 0;
        windowStartNanos = now;
    }
}
