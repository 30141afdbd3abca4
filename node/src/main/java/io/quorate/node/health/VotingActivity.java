package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows which validators have stopped voting, connected or not. The replica's thread reports votes, any thread reads. Validators
 * are known by their keys, so their silence lasts over the end of an epoch.
 */
public final class VotingActivity implements VoteObserver {
    private static final Duration SILENCE = Duration.ofSeconds(15);
    /**
     * Votes that come through others may come only every ten rounds (consensus.md, Nullify), and a round of an idle
     * chain takes a block interval.
     */
    private static final int SILENCE_INTERVALS = 12;

    private final Function<Epoch, Optional<ValidatorSet>> sets;
    private final long silenceNanos;
    private final long recentNanos;
    private final LongSupplier nanos;
    private final Map<PublicKey, Voter> voters = new ConcurrentSkipListMap<>();

    /** This node's validator, and those from whose nodes something comes. */
    private volatile Set<PublicKey> reached = Set.of();

    /** Whether new blocks became final at the last call of {@link #connected}, which one thread makes. */
    private boolean caughtUp;

    private volatile boolean cutOff;
    private volatile boolean finalizing = true;

    /** The newest round with a vote. Only the replica's thread uses this. */
    private Round newest = Round.GENESIS;

    /** The round that this node is in. Only the replica's thread uses this. */
    private Round current = Round.GENESIS;

    /**
     * What is known of a validator.
     *
     * @param voted when its last vote arrived
     * @param overtaken when another validator first voted in a round after that of its last vote
     * @param direct whether a vote of it has ever come by itself, and not in a certificate
     */
    private record Voter(Optional<Long> voted, Optional<Long> overtaken, boolean direct) {}

    /**
     * Creates an observer that has heard nobody yet.
     *
     * @param sets returns the set of an epoch that has begun
     * @param blockInterval how long a leader without transactions waits before it proposes
     * @param nanos a monotonic clock
     */
    public VotingActivity(Function<Epoch, Optional<ValidatorSet>> sets, Duration blockInterval, LongSupplier nanos) {
        this.sets = sets;
        this.silenceNanos = Math.max(
                SILENCE.toNanos(), blockInterval.multipliedBy(SILENCE_INTERVALS).toNanos());
        this.recentNanos = StallDetector.limitNanos(blockInterval);
        this.nanos = nanos;
    }

    /** Tells which peers are connected now, which validator this node is, and what it sees of the chain. */
    public void connected(List<PeerSummary> peers, Optional<PublicKey> self, Progress progress) {
        finalizing = progress == Progress.FINALIZING;
        if (finalizing && !caughtUp) {
            // The certificates on the way here were old. They show nothing of who votes today.
            voters.replaceAll(
                    (key, voter) -> voter.direct() || voter.overtaken().isEmpty()
                            ? voter
                            : new Voter(Optional.empty(), voter.overtaken(), false));
        }
        caughtUp = finalizing;
        // A node that is behind has only old certificates, which say nothing of who votes today.
        boolean behind = progress.isBehind();
        cutOff = behind || peers.stream().allMatch(PeerSummary::isSilent);
        reached = behind
                ? Set.of()
                : Stream.concat(
                                self.stream(),
                                peers.stream().filter(peer -> !peer.isSilent()).flatMap(peer -> peer.key().stream()))
                        .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Whether a validator's votes reach this node. A halted chain has no new votes, so an old vote counts while its
     * validator is connected and not silent. A certificate may be old, unless new blocks become final.
     */
    public boolean isActive(PublicKey validator) {
        return Optional.ofNullable(voters.get(validator))
                .filter(voter -> finalizing || voter.direct() || reached.contains(validator))
                .flatMap(Voter::voted)
                .filter(voted -> nanos.getAsLong() - voted < recentNanos
                        || (reached.contains(validator) && silence(validator).isEmpty()))
                .isPresent();
    }

    /** How long a validator has been silent while others voted; empty if it votes, or this node hears no peer or is behind. */
    public Optional<Duration> silence(PublicKey validator) {
        Voter voter = voters.get(validator);
        if (voter == null || cutOff) {
            return Optional.empty();
        }
        long now = nanos.getAsLong();
        return voter.overtaken()
                .filter(since -> now - since >= silenceNanos)
                .map(since -> Duration.ofNanos(now - voter.voted().orElse(since)));
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        current = round;
    }

    @Override
    public void heard(Vote vote) {
        Round round = vote.subject().round();
        // One validator's vote in a later round must not make all others seem to have stopped.
        Round counted = round.isAfter(current) ? current : round;
        sets.apply(round.epoch()).ifPresent(set -> heard(set, counted, vote.validator(), true));
    }

    @Override
    public void certified(Certificate certificate) {
        Signers signers = certificate.signers();
        sets.apply(certificate.round().epoch()).ifPresent(set -> {
            for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
                heard(set, certificate.round(), new ValidatorIndex(i), false);
            }
        });
    }

    private void heard(ValidatorSet set, Round round, ValidatorIndex voter, boolean direct) {
        if (!set.contains(voter)) {
            return;
        }
        Optional<Long> now = Optional.of(nanos.getAsLong());
        if (round.isAfter(newest)) {
            newest = round;
            set.validators()
                    .forEach(each -> voters.merge(
                            each.key(),
                            new Voter(Optional.empty(), now, false),
                            (known, unheard) -> known.overtaken().isPresent()
                                    ? known
                                    : new Voter(known.voted(), now, known.direct())));
            if (voters.size() > set.size()) {
                voters.keySet().removeIf(key -> set.indexOf(key).isEmpty());
            }
        }
        // A validator that has voted in the newest round is not overtaken, whatever older votes of it still come.
        PublicKey key = set.get(voter).key();
        Voter before = voters.get(key);
        boolean isLevel =
                round.equals(newest) || (before != null && before.overtaken().isEmpty());
        voters.put(
                key, new Voter(now, isLevel ? Optional.empty() : now, direct || (before != null && before.direct())));
    }
}
