package io.quorate.protocol.ingress;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Predicts which votes the replica will not need, so that their signatures need not be checked. The votes of a view
 * arrive together, and most would be verified before the replica has formed their certificate. This class counts the
 * verified ones, and assumes that the replica will vote for the same subject. Once those make a quorum, further votes
 * are <i>surplus</i>. See consensus.md, Evidence.
 *
 * <p>A wrong prediction only moves a signature check to the replica's thread. That happens at most once for each
 * subject and validator, and only for subjects that an honest validator has signed. Thread-safe.
 */
final class ExpectedQuorums {
    /** Beyond this number the subject that was seen first is forgotten, and its further votes are verified. */
    private static final int MAX_SUBJECTS = 256;

    private final Predicate<PublicKey> own;
    private final Ingress.Knowledge replica;
    private final Map<VoteSubject, Voters> subjects = new LinkedHashMap<>();

    private static final class Voters {
        private final ValidatorSet set;
        private final Map<ValidatorIndex, Signature> signatures = new TreeMap<>();
        private Signers verified;
        private Signers skipped;

        Voters(ValidatorSet set) {
            this.set = set;
            this.verified = Signers.none(set.size());
            this.skipped = verified;
        }
    }

    /** The replica's index in the set of {@link #selfEpoch}. */
    private Optional<ValidatorIndex> self = Optional.empty();

    private Epoch selfEpoch = Epoch.ZERO;

    ExpectedQuorums(Predicate<PublicKey> own, Ingress.Knowledge replica) {
        this.own = own;
        this.replica = replica;
    }

    /** Counts a verified vote that goes to the replica, if the replica accepts votes of its round. */
    synchronized void add(Vote vote, EpochSets sets) {
        Round round = vote.subject().round();
        if (replica.leader(round).isEmpty()) {
            return;
        }
        ValidatorSet set = sets.get(round.epoch()).orElseThrow();
        if (!round.epoch().equals(selfEpoch)) {
            subjects.clear();
            selfEpoch = round.epoch();
            self = set.indexes().stream()
                    .filter(index -> own.test(set.get(index).key()))
                    .findFirst();
        }
        if (!subjects.containsKey(vote.subject())) {
            Round finalized = replica.finalized();
            subjects.keySet().removeIf(subject -> finalized.isAfter(subject.round()));
        }
        Voters voters = subjects.computeIfAbsent(vote.subject(), subject -> new Voters(set));
        voters.signatures.put(vote.validator(), vote.signature());
        voters.verified = voters.verified.with(vote.validator());
        if (subjects.size() > MAX_SUBJECTS) {
            subjects.remove(subjects.keySet().iterator().next());
        }
    }

    /**
     * Returns whether this vote, with the same signature, has been verified. Several peers may forward or repeat it.
     */
    synchronized boolean isVerified(Vote vote) {
        Voters voters = subjects.get(vote.subject());
        return voters != null && Objects.equals(vote.signature(), voters.signatures.get(vote.validator()));
    }

    /**
     * Returns whether a vote may go to the replica unverified. That is allowed only once for a subject and a validator,
     * so that forged copies cannot load the replica's thread.
     */
    synchronized boolean trySkip(Vote vote) {
        Voters voters = subjects.get(vote.subject());
        if (voters == null
                || !voters.set.contains(vote.validator())
                || voters.verified.contains(vote.validator())
                || voters.skipped.contains(vote.validator())
                || !expectsQuorum(voters.set, voters.verified)) {
            return false;
        }
        voters.skipped = voters.skipped.with(vote.validator());
        return true;
    }

    private boolean expectsQuorum(ValidatorSet set, Signers verified) {
        return set.isQuorum(self.map(verified::with).orElse(verified))
                && set.powerOf(verified).compareTo(set.total().toleratedByzantine()) > 0;
    }
}
