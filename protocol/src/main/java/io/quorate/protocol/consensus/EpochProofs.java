package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the proof of each epoch. That is the finalization whose signers are a quorum of the most earlier validator
 * sets, so that a receipt can skip the epochs between. The number of those sets is its <i>score</i>. See consensus.md,
 * Epoch proofs.
 *
 * <p>The first quorum of every block may depend on a validator that has a new key in each epoch. So this class
 * completes finalizations with the votes that came later. Any block of the epoch will do, because a leader can keep
 * others from voting for its own block. A late vote from its author is verified only if it raises the score, which
 * happens a few times in an epoch at most. Nothing is verified, stored or sent while keys and powers stay the same.
 */
final class EpochProofs {
    /** Late votes are compared in the current epoch and the one before it. */
    private static final int OPEN_EPOCHS = 2;

    /**
     * Late votes are relayed in one of this many views. The number is prime, so that these views rarely have the same
     * leader.
     */
    private static final int RELAY_PERIOD = 11;

    private final Effects effects;
    private final Queries queries;
    private final Deque<Search> searches = new ArrayDeque<>();

    EpochProofs(Effects effects, Queries queries) {
        this.queries = queries;
        this.effects = effects;
    }

    /** Begins the search for an epoch, when the epoch begins or the replica starts in it. */
    void begin(EpochState epoch) {
        if (searches.size() == OPEN_EPOCHS) {
            searches.removeFirst().addLateVotes();
        }
        searches.addLast(new Search(epoch));
    }

    /**
     * Makes a verified certificate the proof if it has a higher score. Only the finalization of a committed block can
     * be a proof.
     */
    void consider(Certificate certificate) {
        searchFor(certificate.subject()).ifPresent(search -> search.consider(certificate));
    }

    /**
     * Returns the votes of an unverified certificate that are not held, if they would make a better proof. The caller
     * verifies them, and counts them like any others.
     */
    List<Vote> missingVotes(Certificate certificate) {
        return searchFor(certificate.subject())
                .map(search -> search.missingVotes(certificate))
                .orElse(List.of());
    }

    /**
     * Returns whether a late vote should be verified and relayed, because the proof of its epoch can still improve.
     * Validators behind sentry nodes get each other's late votes in no other way.
     */
    boolean isWorthRelaying(Vote vote) {
        return vote.subject().view().number() % RELAY_PERIOD == 1
                && searchFor(vote.subject())
                        .filter(search -> search.lacks(vote))
                        .isPresent();
    }

    /** Adds the votes that have arrived since the last call, and sends proofs that have improved to all peers. */
    void onTick() {
        for (Search search : searches) {
            search.addLateVotes();
            search.unsent.ifPresent(effects::resend);
            search.unsent = Optional.empty();
        }
    }

    private Optional<Search> searchFor(VoteSubject subject) {
        return searches.stream()
                .filter(search -> subject.kind() == VoteKind.FINALIZE
                        && search.epoch.epoch().equals(subject.round().epoch())
                        && !search.isComplete())
                .findFirst();
    }

    /**
     * An earlier validator set.
     *
     * @param powers for each validator of the later set, the power that its key had in the earlier one
     */
    private record EarlierSet(List<VotingPower> powers, VotingPower total) {
        static EarlierSet of(ValidatorSet earlier, ValidatorSet later) {
            return new EarlierSet(
                    later.validators().stream()
                            .map(validator -> earlier.indexOf(validator.key())
                                    .map(index -> earlier.get(index).power())
                                    .orElse(VotingPower.NONE))
                            .toList(),
                    earlier.total());
        }

        boolean isQuorum(Signers signers) {
            VotingPower sum = VotingPower.NONE;
            for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
                sum = sum.plus(powers.get(i));
            }
            return sum.isQuorumOf(total);
        }
    }

    /** The search for the proof of one epoch. */
    private final class Search {
        private final EpochState epoch;
        /**
         * The earlier sets that can tell finalizations apart: some quorums of this epoch may be a quorum of such a set,
         * and others not.
         */
        private final List<EarlierSet> earlier = new ArrayList<>();
        /** The score of the stored proof. */
        private long best;

        private Optional<Certificate> unsent = Optional.empty();

        Search(EpochState epoch) {
            this.epoch = epoch;
            long number = epoch.epoch().number();
            for (long distance = 1; distance < number - 1; distance *= 2) {
                compareWith(new Epoch(number - distance));
            }
            if (number > 1) {
                compareWith(Epoch.ZERO.next());
            }
            this.best = queries.storedProof(epoch.epoch())
                    .map(stored -> score(stored.signers()))
                    .orElse(0L);
        }

        private void compareWith(Epoch other) {
            queries.storedSet(other)
                    .filter(set -> !set.hasSamePowers(epoch.set()))
                    .map(set -> EarlierSet.of(set, epoch.set()))
                    .filter(set -> set.powers().stream()
                            .reduce(VotingPower.NONE, VotingPower::plus)
                            .isQuorumOf(set.total()))
                    .ifPresent(earlier::add);
        }

        private long score(Signers signers) {
            return earlier.stream().filter(set -> set.isQuorum(signers)).count();
        }

        boolean isComplete() {
            return best == earlier.size();
        }

        void consider(Certificate finalization) {
            long score = score(finalization.signers());
            if (score > best && !finalization.view().isAfter(epoch.finalized())) {
                best = score;
                unsent = Optional.of(finalization);
                effects.storeProof(finalization);
            }
        }

        void addLateVotes() {
            for (ViewState state : epoch.from(View.ZERO)) {
                if (isComplete() || state.view().isAfter(epoch.finalized())) {
                    return;
                }
                state.certificate(VoteKind.FINALIZE)
                        .filter(held -> score(state.claimedSigners(held)) > best)
                        .ifPresent(held -> consider(state.withLateVotes(held)));
            }
        }

        List<Vote> missingVotes(Certificate shown) {
            return shown.signers().setSize() == epoch.set().size() && score(shown.signers()) > best
                    ? shown.votes().stream().filter(this::lacks).toList()
                    : List.of();
        }

        /**
         * Returns whether a vote is missing and would be kept. A vote that the tally would drop does not count, or it
         * would be verified each time that it is sent.
         */
        boolean lacks(Vote vote) {
            View view = vote.subject().view();
            return epoch.admits(view)
                    && epoch.set().contains(vote.validator())
                    && epoch.known(view)
                            .map(ViewState::tally)
                            .filter(tally -> tally.hasRoomFor(vote)
                                    && tally.voteOf(vote.validator(), vote.subject())
                                            .isEmpty())
                            .isPresent();
        }
    }
}
