package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Counts the votes of one view by subject, and forms a certificate when the voters of a subject are a quorum.
 *
 * <p>For each validator and kind of vote, at most two subjects are kept. Two prove an equivocation, and more would only
 * let a Byzantine validator fill the memory.
 */
final class VoteTally {
    private static final int MAX_SUBJECTS_PER_KIND = 2;

    private final ValidatorSet set;
    private final TreeMap<VoteSubject, Bucket> buckets = new TreeMap<>();

    VoteTally(ValidatorSet set) {
        this.set = set;
    }

    /** The result of adding a vote. */
    sealed interface Outcome {
        /** The vote was counted. */
        record Counted() implements Outcome {}

        /** The vote was counted, and completed the quorum of its subject. */
        record Certified(Certificate certificate) implements Outcome {}

        /** The validator's vote for this subject was counted before. */
        record Duplicate() implements Outcome {}

        /** The vote was dropped, because the validator has voted for two other subjects of this kind already. */
        record OverLimit() implements Outcome {}
    }

    private static final class Bucket {
        private final TreeMap<ValidatorIndex, Signature> signatures = new TreeMap<>();
        private Signers signers;
        private boolean quorum;

        Bucket(int setSize) {
            signers = Signers.none(setSize);
        }
    }

    Outcome add(Vote vote) {
        Bucket bucket = buckets.get(vote.subject());
        if (bucket != null && bucket.signers.contains(vote.validator())) {
            return new Outcome.Duplicate();
        }
        // consensus.md, Windows: at most two subjects are kept for each validator, round and kind.
        if (!hasRoomFor(vote)) {
            return new Outcome.OverLimit();
        }
        if (bucket == null) {
            bucket = new Bucket(set.size());
            buckets.put(vote.subject(), bucket);
        }
        bucket.signatures.put(vote.validator(), vote.signature());
        bucket.signers = bucket.signers.with(vote.validator());
        if (!bucket.quorum && set.isQuorum(bucket.signers)) {
            bucket.quorum = true;
            return new Outcome.Certified(
                    new Certificate(vote.subject(), bucket.signers, List.copyOf(bucket.signatures.values())));
        }
        return new Outcome.Counted();
    }

    /** Returns whether a further subject of this vote's validator and kind would be kept. */
    boolean hasRoomFor(Vote vote) {
        return subjectsOf(vote.validator(), vote.subject().kind()).size() < MAX_SUBJECTS_PER_KIND;
    }

    /** Returns evidence of equivocation if this vote contradicts a held one. */
    Optional<Evidence> evidence(Vote vote) {
        return conflictingVote(vote.validator(), vote.subject()).flatMap(earlier -> Evidence.of(earlier, vote));
    }

    /** Returns a held vote of a validator that contradicts {@code subject}. */
    Optional<Vote> conflictingVote(ValidatorIndex validator, VoteSubject subject) {
        for (Map.Entry<VoteSubject, Bucket> entry : buckets.entrySet()) {
            if (entry.getValue().signers.contains(validator) && entry.getKey().contradicts(subject)) {
                return voteOf(validator, entry.getKey());
            }
        }
        return Optional.empty();
    }

    /** Returns one piece of evidence against each validator that has contradicting votes here. */
    List<Evidence> evidence() {
        Map<ValidatorIndex, Evidence> found = new TreeMap<>();
        buckets.forEach((subject, bucket) -> bucket.signatures.forEach((validator, signature) -> {
            if (!found.containsKey(validator)) {
                evidence(new Vote(subject, validator, signature)).ifPresent(evidence -> found.put(validator, evidence));
            }
        }));
        return List.copyOf(found.values());
    }

    /** Returns the subjects of one kind that a validator voted for. */
    List<VoteSubject> subjectsOf(ValidatorIndex validator, VoteKind kind) {
        List<VoteSubject> subjects = new ArrayList<>(MAX_SUBJECTS_PER_KIND);
        for (Map.Entry<VoteSubject, Bucket> entry : buckets.entrySet()) {
            if (entry.getKey().kind() == kind && entry.getValue().signers.contains(validator)) {
                subjects.add(entry.getKey());
            }
        }
        return subjects;
    }

    /** Returns a validator's vote for a subject. */
    Optional<Vote> voteOf(ValidatorIndex validator, VoteSubject subject) {
        Bucket bucket = buckets.get(subject);
        Signature signature = bucket == null ? null : bucket.signatures.get(validator);
        return signature == null ? Optional.empty() : Optional.of(new Vote(subject, validator, signature));
    }

    /**
     * Returns the voters of each subject. The subjects with the most votes come first, so that odd votes cannot push
     * the relevant ones out of a status.
     */
    List<VoteHoldings> holdings() {
        List<VoteHoldings> holdings = new ArrayList<>(buckets.size());
        buckets.forEach((subject, bucket) -> holdings.add(new VoteHoldings(subject, bucket.signers)));
        holdings.sort(Comparator.comparingInt(
                        (VoteHoldings holding) -> holding.voters().count())
                .reversed());
        return holdings;
    }

    /**
     * Returns the voters of the subjects without a quorum, except validators whose equivocation is proven here already.
     * A peer that holds a contradicting vote of one of them answers with it.
     */
    List<VoteHoldings> minorityVotes() {
        List<VoteHoldings> minorityVotes = new ArrayList<>();
        buckets.forEach((subject, bucket) -> {
            if (!bucket.quorum) {
                Signers unproven = bucket.signers.without(contradicting(subject));
                if (unproven.count() > 0) {
                    minorityVotes.add(new VoteHoldings(subject, unproven));
                }
            }
        });
        return minorityVotes;
    }

    /** Returns the validators with a held vote that contradicts a subject. */
    Signers contradicting(VoteSubject subject) {
        Signers found = Signers.none(set.size());
        for (Map.Entry<VoteSubject, Bucket> entry : buckets.entrySet()) {
            if (entry.getKey().contradicts(subject)) {
                found = found.with(entry.getValue().signers);
            }
        }
        return found;
    }

    /** Returns the validators that voted for a subject. */
    Signers voters(VoteSubject subject) {
        Bucket bucket = buckets.get(subject);
        return bucket == null ? Signers.none(set.size()) : bucket.signers;
    }

    /** Returns the validators that sent any vote of a kind. */
    Signers voters(VoteKind kind) {
        BitSet voters = new BitSet(set.size());
        for (Map.Entry<VoteSubject, Bucket> entry : buckets.entrySet()) {
            if (entry.getKey().kind() == kind) {
                Signers signers = entry.getValue().signers;
                for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
                    voters.set(i);
                }
            }
        }
        return Signers.of(set.size(), voters);
    }
}
