package io.quorate.node.metrics;

import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.memory.BoundedMap;
import io.quorate.node.health.Progress;
import io.quorate.node.health.ValidatorLabels;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Updates {@link NodeMetrics} from the replica's events. Not thread-safe. Keeps a bounded number of rounds,
 * proposals and transactions.
 */
public final class MetricsObserver implements Observer {
    /** How many rounds late a vote may arrive before it counts as missing. */
    private static final int GRACE_ROUNDS = 8;

    /**
     * For how many later rounds a relayed vote stands. Of the votes that come after their certificate, each node on the
     * way passes on only one in five rounds (network.md, Gossip).
     */
    private static final int RELAYED_ROUNDS = 10;

    private static final int MAX_VALIDATORS = 4_096;
    private static final int MAX_PROPOSALS = 1_024;
    private static final int MAX_TRANSACTIONS = 100_000;

    private static final int MAX_FAULTS = 4_096;

    private final NodeMetrics metrics;
    private final LongSupplier nanos;
    private final Supplier<Duration> blockInterval;
    private final ValidatorLabels names;
    private final Predicate<String> isConnected;

    private final NavigableMap<Round, RoundVotes> rounds = new TreeMap<>();
    private final Map<BlockId, Long> proposals = BoundedMap.fifo(MAX_PROPOSALS);
    private final Map<TransactionId, Long> submissions = BoundedMap.fifo(MAX_TRANSACTIONS);
    private final Map<Fault, Long> faults = BoundedMap.fifo(MAX_FAULTS);

    /** The number of the latest round with a vote of each validator, by its label, which outlasts an epoch. */
    private final Map<String, Long> lastVoted = BoundedMap.fifo(MAX_VALIDATORS);

    private long roundsEntered;
    private long enteredAt;
    private Optional<Round> current = Optional.empty();
    private long lastFinality;

    /**
     * Creates an observer that updates these metrics.
     *
     * @param nanos a monotonic clock, in nanoseconds
     * @param blockInterval returns that of the current epoch
     * @param names labels of validators
     * @param isConnected whether the validator with a label is directly connected, so that all its votes should arrive
     */
    public MetricsObserver(
            NodeMetrics metrics,
            LongSupplier nanos,
            Supplier<Duration> blockInterval,
            ValidatorLabels names,
            Predicate<String> isConnected) {
        this.metrics = metrics;
        this.nanos = nanos;
        this.blockInterval = blockInterval;
        this.names = names;
        this.isConnected = isConnected;
        this.lastFinality = nanos.getAsLong();
    }

    private record Fault(String reason, String validator, String epoch) implements Comparable<Fault> {
        private static final Comparator<Fault> ORDER = Comparator.comparing(Fault::reason)
                .thenComparing(Fault::validator)
                .thenComparing(Fault::epoch);

        @Override
        public int compareTo(Fault other) {
            return ORDER.compare(this, other);
        }
    }

    /** The leader of a round, the validators whose votes arrived, and those that signed its certificates. */
    private static final class RoundVotes {
        final long number;
        final ValidatorIndex leader;
        final TreeSet<ValidatorIndex> voters = new TreeSet<>();
        final TreeSet<ValidatorIndex> signers = new TreeSet<>();
        int setSize;

        RoundVotes(long number, ValidatorIndex leader) {
            this.number = number;
            this.leader = leader;
        }
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        long now = nanos.getAsLong();
        current.ifPresent(left -> metrics.roundDuration.record(Duration.ofNanos(now - enteredAt)));
        enteredAt = now;
        current = Optional.of(round);
        metrics.roundsStarted.increment();
        rounds.put(round, new RoundVotes(++roundsEntered, leader));
        while (rounds.size() > GRACE_ROUNDS) {
            countMissingVotes(rounds.pollFirstEntry());
        }
    }

    /**
     * Counts the validators whose vote is missing in a past round. Rounds with fewer than two voters are skipped: this
     * replica did not receive their votes, for example while it caught up.
     */
    private void countMissingVotes(Map.Entry<Round, RoundVotes> past) {
        RoundVotes votes = past.getValue();
        if (votes.voters.size() < 2) {
            return;
        }
        for (int i = 0; i < votes.setSize; i++) {
            ValidatorIndex index = new ValidatorIndex(i);
            if (!votes.voters.contains(index) && !votes.signers.contains(index)) {
                String name = names.of(past.getKey().epoch(), index);
                Long last = lastVoted.get(name);
                if (isConnected.test(name) || last == null || votes.number - last > RELAYED_ROUNDS) {
                    metrics.votesMissing.add(1, name);
                }
            }
        }
    }

    @Override
    public void proposed(Round round, ValidatorIndex leader, Block block) {
        proposals.putIfAbsent(block.id(), nanos.getAsLong());
    }

    /** Votes that arrive after the quorum are not missing either. */
    @Override
    public void heard(Vote vote) {
        RoundVotes votes = rounds.get(vote.subject().round());
        if (votes != null && votes.voters.add(vote.validator())) {
            lastVoted.merge(names.of(vote.subject().round().epoch(), vote.validator()), votes.number, Math::max);
        }
    }

    @Override
    public void counted(Vote vote) {
        heard(vote);
        Long proposed = proposals.get(vote.subject().block());
        if (proposed != null && vote.subject().kind() == VoteKind.NOTARIZE) {
            metrics.votePropagation.record(Duration.ofNanos(nanos.getAsLong() - proposed));
        }
    }

    @Override
    public void certified(Certificate certificate) {
        RoundVotes votes = rounds.get(certificate.round());
        if (votes == null) {
            return;
        }
        Signers signers = certificate.signers();
        votes.setSize = signers.setSize();
        for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
            ValidatorIndex signer = new ValidatorIndex(i);
            if (votes.signers.add(signer) && !votes.voters.contains(signer)) {
                lastVoted.merge(names.of(certificate.round().epoch(), signer), votes.number, Math::max);
            }
        }
        if (certificate.kind() == VoteKind.NULLIFY) {
            metrics.skippedViews.add(1, names.of(certificate.round().epoch(), votes.leader));
        }
    }

    @Override
    public void nullified(Round round, ValidatorIndex leader, NullifyReason reason) {
        metrics.nullifiedViews.add(1, reason.label());
    }

    @Override
    public void invalid(Round round, ValidatorIndex leader, Block block, Rejection rejection) {
        metrics.invalidProposals.add(1, names.of(round.epoch(), leader));
    }

    /** consensus.md, Persist before send: a vote that contradicts the journal is not signed. */
    @Override
    public void refused(VoteSubject subject, Rejection rejection) {
        metrics.refusedVotes.increment();
    }

    @Override
    public void evidenceFound(Evidence evidence) {
        Epoch epoch = evidence.round().epoch();
        for (ValidatorIndex accused : evidence.accused()) {
            countFault(evidence.misbehaviour().label(), names.of(epoch, accused), epoch.toString());
        }
    }

    /** Counts a fault by its penalty on chain, for nodes that never received the evidence. */
    private void countPenalty(Map<String, String> fields) {
        countFault(
                fields.getOrDefault("reason", ""),
                names.of(PublicKey.fromHex(fields.getOrDefault("key", ""))),
                fields.getOrDefault("epoch", ""));
    }

    /** Counts a fault once, even if both its evidence and its penalty are seen. */
    private void countFault(String reason, String validator, String epoch) {
        // consensus.md, Evidence: each kind of fault counts once for a validator and an epoch
        if (faults.putIfAbsent(new Fault(reason, validator, epoch), nanos.getAsLong()) == null) {
            metrics.byzantine.add(1, reason);
        }
    }

    @Override
    public void submitted(TransactionId id, Optional<Rejection> rejection) {
        if (rejection.isEmpty()) {
            submissions.putIfAbsent(id, nanos.getAsLong());
        }
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Event> events,
            Optional<Certificate> certificate) {
        long now = nanos.getAsLong();
        metrics.roundsCompleted.increment();
        metrics.transactionsFinalized.increment(block.transactions().size());
        Duration since = Duration.ofNanos(now - lastFinality);
        if (since.compareTo(Progress.stallTimeout(blockInterval.get())) >= 0) {
            metrics.partitionRecovery.record(since);
        }
        lastFinality = now;
        events.stream()
                .filter(event -> event.name().equals(EvidenceRules.VALIDATOR_SLASHED))
                .forEach(event -> countPenalty(event.fields()));
        Long proposed = proposals.remove(block.id());
        if (proposed != null) {
            metrics.finalityLatency.record(Duration.ofNanos(now - proposed));
        }
        for (Transaction transaction : block.transactions()) {
            Long submitted = submissions.remove(transaction.id());
            if (submitted != null) {
                metrics.transactionLatency.record(Duration.ofNanos(now - submitted));
            }
        }
    }
}
