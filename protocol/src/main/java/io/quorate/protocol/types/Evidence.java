package io.quorate.protocol.types;

import io.quorate.crypto.merkle.MerkleProof;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Signed messages that prove offline that validators misbehaved. See consensus.md, Evidence.
 *
 * <p>Constructors refuse messages that prove nothing, as far as this can be seen without keys and genesis. The verifier
 * checks signatures, quorums and limits. Each signature of a certificate counts as a vote of its signer.
 */
public sealed interface Evidence {
    /** How long after a round, in block time, evidence of it is accepted. */
    Duration WINDOW = Duration.ofHours(24);

    /** Evidence is accepted for at least this many whole epochs after the epoch of its round. */
    long WINDOW_EPOCHS = 2;

    /** The kind of misbehaviour that is proven. */
    Misbehaviour misbehaviour();

    /** The validators that misbehaved: their indexes in the set of the round's epoch, ascending; at least one. */
    List<ValidatorIndex> accused();

    /** The round of the misbehaviour. */
    Round round();

    /** The votes whose signatures must be valid, in an order that finds a forged one early. */
    List<Vote> votes();

    /** Evidence of equivocation, if two votes of one validator contradict each other. Their order does not matter. */
    static Optional<Evidence> of(Vote one, Vote other) {
        if (!one.validator().equals(other.validator()) || !one.subject().contradicts(other.subject())) {
            return Optional.empty();
        }
        return Optional.of(
                one.subject().compareTo(other.subject()) < 0
                        ? new ConflictingVotes(one, other)
                        : new ConflictingVotes(other, one));
    }

    /**
     * Evidence of collusion, if two certificates contradict each other and share signers. Their order does not matter.
     */
    static Optional<Evidence> of(Certificate one, Certificate other) {
        if (!one.subject().contradicts(other.subject())
                || one.signers().setSize() != other.signers().setSize()
                || one.signers().and(other.signers()).count() == 0) {
            return Optional.empty();
        }
        return Optional.of(
                one.subject().compareTo(other.subject()) < 0
                        ? new ConflictingCertificates(one, other)
                        : new ConflictingCertificates(other, one));
    }

    /** Evidence against a single validator. */
    sealed interface OfOne extends Evidence {
        /** A vote of the accused, in the round of the misbehaviour. */
        Vote vote();

        /** The accused validator. */
        default ValidatorIndex validator() {
            return vote().validator();
        }

        @Override
        default List<ValidatorIndex> accused() {
            return List.of(validator());
        }

        @Override
        default Round round() {
            return vote().subject().round();
        }

        @Override
        default List<Vote> votes() {
            return List.of(vote());
        }
    }

    /**
     * Two certificates of one round whose subjects contradict each other, the lesser first. Every fork leaves such a
     * pair behind. A few faulty validators cannot produce one: two quorums share a third of the power.
     */
    record ConflictingCertificates(Certificate first, Certificate second) implements Evidence {
        /**
         * Checks the pair.
         *
         * @throws IllegalArgumentException if it proves nothing, or is in the other order
         */
        public ConflictingCertificates {
            requireConflict(first.subject(), second.subject());
            if (first.signers().setSize() != second.signers().setSize()) {
                throw new IllegalArgumentException("certificates of two sets do not conflict");
            }
            if (first.signers().and(second.signers()).count() == 0) {
                throw new IllegalArgumentException("nobody signed both certificates");
            }
        }

        @Override
        public Misbehaviour misbehaviour() {
            return Misbehaviour.COLLUSION;
        }

        /** The validators that signed both certificates. */
        @Override
        public List<ValidatorIndex> accused() {
            return first.signers().and(second.signers()).indexes();
        }

        @Override
        public Round round() {
            return first.round();
        }

        /** Votes of both certificates in turn: if one certificate is forged, the second check finds out. */
        @Override
        public List<Vote> votes() {
            List<Vote> ofFirst = first.votes();
            List<Vote> ofSecond = second.votes();
            List<Vote> votes = new ArrayList<>(ofFirst.size() + ofSecond.size());
            for (int i = 0; i < Math.max(ofFirst.size(), ofSecond.size()); i++) {
                if (i < ofFirst.size()) {
                    votes.add(ofFirst.get(i));
                }
                if (i < ofSecond.size()) {
                    votes.add(ofSecond.get(i));
                }
            }
            return votes;
        }
    }

    /** Two votes of one validator that contradict each other, the lesser subject first. */
    record ConflictingVotes(Vote first, Vote second) implements OfOne {
        /**
         * Checks the pair.
         *
         * @throws IllegalArgumentException if it proves nothing, or is in the other order
         */
        public ConflictingVotes {
            if (!first.validator().equals(second.validator())) {
                throw new IllegalArgumentException("votes of two validators do not conflict");
            }
            requireConflict(first.subject(), second.subject());
        }

        @Override
        public Vote vote() {
            return first;
        }

        @Override
        public List<Vote> votes() {
            return List.of(first, second);
        }

        @Override
        public Misbehaviour misbehaviour() {
            return Misbehaviour.EQUIVOCATION;
        }
    }

    /** A leader's notarize for a header that exceeds a limit of genesis. */
    record InvalidHeader(Vote vote, BlockHeader header) implements OfOne {
        /**
         * Checks that the two belong together.
         *
         * @throws IllegalArgumentException if the vote is not the proposer's for this header
         */
        public InvalidHeader {
            requireProposers(vote, header);
        }

        @Override
        public Misbehaviour misbehaviour() {
            return Misbehaviour.INVALID_PROPOSAL;
        }
    }

    /** A leader's notarize for a block that holds a badly signed transaction, and the transaction's Merkle path. */
    record InvalidTransaction(Vote vote, BlockHeader header, MerkleProof path, Transaction transaction)
            implements OfOne {
        /**
         * Checks that the four belong together.
         *
         * @throws IllegalArgumentException if the vote is not the proposer's for this header, the path does not lead
         *     from the transaction to the header, or the transaction is longer than {@link Transaction#MAX_BYTES}:
         *     evidence with such a transaction does not fit into a transaction itself
         */
        public InvalidTransaction {
            requireProposers(vote, header);
            if (transaction.size() > Transaction.MAX_BYTES) {
                throw new IllegalArgumentException(
                        "a transaction of " + transaction.size() + " bytes is too long for evidence");
            }
            if (path.leafCount() != header.transactionCount()
                    || !path.proves(header.transactionsRoot(), transaction.bytes())) {
                throw new IllegalArgumentException("the path does not lead from the transaction to the header");
            }
        }

        @Override
        public Misbehaviour misbehaviour() {
            return Misbehaviour.INVALID_PROPOSAL;
        }
    }

    private static void requireConflict(VoteSubject first, VoteSubject second) {
        if (!first.contradicts(second)) {
            throw new IllegalArgumentException(first + " does not contradict " + second);
        }
        if (first.compareTo(second) > 0) {
            throw new IllegalArgumentException("evidence must be in the order of its subjects");
        }
    }

    private static void requireProposers(Vote vote, BlockHeader header) {
        VoteSubject subject = vote.subject();
        if (subject.kind() != VoteKind.NOTARIZE
                || !vote.validator().equals(header.proposer())
                || !subject.round().epoch().equals(header.epoch())
                || !subject.block().equals(header.id())) {
            throw new IllegalArgumentException("the vote is not the proposer's notarize for this header");
        }
    }
}
