package io.quorate.protocol.ingress;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.CheckedBlock.Flaw;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Verifies signatures, certificates, blocks, transactions and evidence. It uses no state except the given validator
 * sets and limits. Thread-safe; methods return a {@link VerificationResult} and never throw.
 */
public final class Verifier {
    private final ChainId chain;

    private final SignatureScheme votes;
    private final SignatureScheme transactions;
    private final VerifiedTransactions known;
    private final int maxEvidenceBytes;
    private final boolean pauses;

    /**
     * Creates a verifier for one chain.
     *
     * @param votes the signature scheme of consensus votes, and of transactions with long keys
     * @param transactions the signature scheme of all other transactions (Ed25519)
     * @param known a cache of valid transactions
     */
    public Verifier(ChainId chain, SignatureScheme votes, SignatureScheme transactions, VerifiedTransactions known) {
        this(chain, votes, transactions, known, false);
    }

    private Verifier(
            ChainId chain,
            SignatureScheme votes,
            SignatureScheme transactions,
            VerifiedTransactions known,
            boolean pauses) {
        this.pauses = pauses;
        this.chain = chain;

        this.votes = votes;
        this.transactions = transactions;
        this.known = known;
        this.maxEvidenceBytes = Limits.evidenceTransaction(votes);
    }

    /** Creates a verifier for the chain of a genesis, without a cache. */
    public static Verifier of(Genesis genesis, SignatureScheme votes, SignatureScheme transactions) {
        return new Verifier(genesis.chain(), votes, transactions, VerifiedTransactions.NONE);
    }

    /**
     * Returns a verifier with the same cache that returns {@link VerificationResult.Paused} between the signatures of a
     * value.
     */
    Verifier pausing() {
        return new Verifier(chain, votes, transactions, known, true);
    }

    private <T> VerificationResult<T> each(
            int count, IntFunction<Optional<VerificationResult<T>>> check, Supplier<VerificationResult<T>> end) {
        VerificationResult<T> verdict = Checks.each(count, check, end);
        return pauses ? verdict : verdict.resumeUntil(() -> false);
    }

    private VerificationResult<List<Vote>> votes(List<Vote> all, Function<Vote, VerificationResult<Vote>> check) {
        return each(
                all.size(),
                index -> {
                    VerificationResult<Vote> checked = check.apply(all.get(index));
                    return checked instanceof VerificationResult.Accepted<Vote>
                            ? Optional.empty()
                            : Optional.of(checked.map(never -> all));
                },
                () -> accepted(all));
    }

    /** Checks a vote under the set of its epoch. */
    public VerificationResult<Vote> vote(Vote vote, EpochSets sets) {
        Optional<ValidatorSet> set = sets.get(vote.subject().round().epoch());
        if (set.isEmpty()) {
            return new VerificationResult.Undecided<>(vote.subject().round().epoch());
        }
        if (!set.get().contains(vote.validator())) {
            return new VerificationResult.Invalid<>(
                    PeerFault.INVALID_SIGNATURE, "validator " + vote.validator() + " is not in the set");
        }
        PublicKey key = set.get().get(vote.validator()).key();
        if (!votes.verify(key, SigningBytes.of(chain, vote.subject()), vote.signature())) {
            return new VerificationResult.Invalid<>(PeerFault.INVALID_SIGNATURE, "bad signature on " + vote.subject());
        }
        return accepted(vote);
    }

    /** Checks that a history request is signed by a current validator. */
    public VerificationResult<HistoryQuery> historyRequest(Message.HistoryRequest request, EpochSets sets) {
        HistoryQuery query = request.query();
        return isMember(query.validator(), sets)
                ? signed(query, query.validator(), SigningBytes.of(chain, query), request.signature())
                : new VerificationResult.Undecided<>(sets.latest());
    }

    /**
     * Checks that a history response is signed by a current validator, and holds valid votes of the asking validator.
     */
    VerificationResult<HistoryAnswer> historyResponse(
            Message.HistoryResponse response, EpochSets sets, VerifiedVotes earlier) {
        HistoryAnswer answer = response.answer();
        if (!isMember(answer.responder(), sets)) {
            return new VerificationResult.Undecided<>(sets.latest());
        }
        return signed(answer, answer.responder(), SigningBytes.of(chain, answer), response.signature())
                .then(valid -> votes(answer.votes(), each -> earlier.check(each, sets)))
                .then(valid -> ofAskingValidator(answer, sets));
    }

    private static VerificationResult<HistoryAnswer> ofAskingValidator(HistoryAnswer answer, EpochSets sets) {
        for (Vote vote : answer.votes()) {
            ValidatorSet set = sets.get(vote.subject().round().epoch()).orElseThrow();
            if (!set.get(vote.validator()).key().equals(answer.query().validator())) {
                return new VerificationResult.Invalid<>(
                        PeerFault.MALFORMED, "an answer with votes of another validator");
            }
        }
        return accepted(answer);
    }

    private static boolean isMember(PublicKey key, EpochSets sets) {
        return sets.get(sets.latest()).flatMap(set -> set.indexOf(key)).isPresent();
    }

    private <T> VerificationResult<T> signed(T value, PublicKey by, byte[] message, Signature signature) {
        return votes.verify(by, message, signature)
                ? accepted(value)
                : new VerificationResult.Invalid<>(
                        PeerFault.INVALID_SIGNATURE, "bad signature of consensus key " + by.brief());
    }

    /**
     * Checks a certificate under the set of its epoch. The signers and their power are checked first, because that is
     * cheaper than the signatures.
     */
    public VerificationResult<Certificate> certificate(Certificate certificate, EpochSets sets) {
        Optional<ValidatorSet> known = sets.get(certificate.round().epoch());
        if (known.isEmpty()) {
            return new VerificationResult.Undecided<>(certificate.round().epoch());
        }
        // consensus.md, Certificates: the signers must be a quorum, and each of them must have signed the subject.
        ValidatorSet set = known.get();
        Signers signers = certificate.signers();
        Optional<Rejection> problem = problem(signers, set);
        if (problem.isPresent()) {
            return new VerificationResult.Invalid<>(
                    PeerFault.INVALID_CERTIFICATE, problem.get().message());
        }
        byte[] message = SigningBytes.of(chain, certificate.subject());
        List<Vote> all = certificate.votes();
        return each(
                all.size(),
                index -> {
                    Vote vote = all.get(index);
                    return isSigned(vote, message, set)
                            ? Optional.empty()
                            : Optional.of(new VerificationResult.Invalid<>(
                                    PeerFault.INVALID_CERTIFICATE,
                                    "bad signature of validator "
                                            + vote.validator().number() + " on " + certificate.subject()));
                },
                () -> accepted(certificate));
    }

    private boolean isSigned(Vote ofCertificate, byte[] message, ValidatorSet set) {
        return votes.verify(set.get(ofCertificate.validator()).key(), message, ofCertificate.signature());
    }

    /** Checks that the signers are a quorum of a set. */
    private static Optional<Rejection> problem(Signers signers, ValidatorSet set) {
        if (signers.setSize() != set.size()) {
            return Rejection.because(
                    PeerFault.INVALID_CERTIFICATE, "a bitmap of " + signers.setSize() + " for a set of " + set.size());
        }
        return set.isQuorum(signers)
                ? Optional.empty()
                : Rejection.because(
                        PeerFault.INVALID_CERTIFICATE,
                        "power " + set.powerOf(signers) + " of " + set.total() + " is not a quorum");
    }

    /** Returns the number of a block's transactions that are not in the cache of valid ones. */
    int uncached(Block block) {
        return (int) block.transactions().stream()
                .filter(transaction -> !known.contains(transaction))
                .count();
    }

    /** Checks a transaction's chain, key and signature. */
    public VerificationResult<Transaction> transaction(Transaction transaction) {
        if (!transaction.chain().equals(chain)) {
            return new VerificationResult.Invalid<>(
                    PeerFault.WRONG_CHAIN,
                    transaction + " is for the chain " + transaction.chain() + ", but this node is on the chain "
                            + chain);
        }
        if (known.contains(transaction)) {
            return accepted(transaction);
        }
        if (!hasValidSignature(transaction)) {
            return new VerificationResult.Invalid<>(PeerFault.INVALID_SIGNATURE, "bad signature on " + transaction);
        }
        known.add(transaction);
        return accepted(transaction);
    }

    /**
     * Checks that a body matches its header; a mismatch is the sender's fault. Faults of the proposer are returned as a
     * {@link Flaw} of the accepted block: a header over its epoch's limits (then the body is not checked), an expiry
     * that is out of range, or a bad signature.
     */
    public VerificationResult<CheckedBlock> block(Block block, EpochSets sets) {
        return block(block, sets, Optional.empty());
    }

    /** @param wrongHeight why the block's height is impossible, if the caller knows that it is */
    VerificationResult<CheckedBlock> block(Block block, EpochSets sets, Optional<Rejection> wrongHeight) {
        Epoch epoch = block.header().epoch();
        return sets.get(epoch).isEmpty()
                ? new VerificationResult.Undecided<>(epoch)
                : block(block, sets.limits(epoch), wrongHeight);
    }

    /** Checks a block of this node's own store in the same way, under the largest limits that any chain may have. */
    public VerificationResult<CheckedBlock> block(Block block) {
        return block(block, Parameters.MAX_LIMITS, Optional.empty());
    }

    /** Checks a block in the same way, under the given limits. */
    VerificationResult<CheckedBlock> block(Block block, BlockLimits limits, Optional<Rejection> wrongHeight) {
        if (!block.header().chain().equals(chain)) {
            return new VerificationResult.Invalid<>(PeerFault.WRONG_CHAIN, block + " belongs to another chain");
        }
        if (limits.areExceededBy(block.header())) {
            return flawed(block, new Flaw.OverLimits());
        }
        if (!block.bodyMatchesHeader()) {
            return new VerificationResult.Invalid<>(
                    PeerFault.INVALID_BLOCK, "the body of " + block + " does not match its header");
        }
        List<Transaction> body = block.transactions();
        // consensus.md, Wanted blocks: old transactions cost a leader nothing, and every other node a signature check.
        Optional<Rejection> outOfRange = wrongHeight.or(() -> body.stream()
                .flatMap(transaction -> transaction.checkExpiry(block.header().time()).stream())
                .findFirst());
        if (outOfRange.isPresent()) {
            return flawed(block, new Flaw.OutOfRange(outOfRange.get()));
        }
        return each(
                body.size(),
                index -> transaction(body.get(index)) instanceof VerificationResult.Invalid<Transaction> invalid
                                && invalid.peerFault() == PeerFault.INVALID_SIGNATURE
                        ? Optional.of(flawed(block, new Flaw.BadSignature(index)))
                        : Optional.empty(),
                () -> body.stream().allMatch(transaction -> transaction.chain().equals(chain))
                        ? accepted(CheckedBlock.good(block))
                        : flawed(block, new Flaw.ForeignTransaction()));
    }

    private static VerificationResult<CheckedBlock> flawed(Block block, Flaw flaw) {
        return accepted(new CheckedBlock(block, Optional.of(flaw)));
    }

    /** Returns the maximum length of a transaction with evidence, in bytes. */
    public int maxEvidenceBytes() {
        return maxEvidenceBytes;
    }

    /**
     * Checks evidence under the set and the limits of its epoch: that all votes in it are validly signed, and that it
     * proves its claim. See consensus.md, Evidence.
     */
    public VerificationResult<Evidence> evidence(Evidence evidence, EpochSets sets) {
        Optional<ValidatorSet> set = sets.get(evidence.round().epoch());
        if (set.isEmpty()) {
            return new VerificationResult.Undecided<>(evidence.round().epoch());
        }
        if (evidence instanceof Evidence.ConflictingCertificates certificates) {
            Optional<Rejection> problem = problem(certificates.first().signers(), set.get())
                    .or(() -> problem(certificates.second().signers(), set.get()));
            if (problem.isPresent()) {
                return new VerificationResult.Invalid<>(
                        PeerFault.INVALID_EVIDENCE, problem.get().message());
            }
        }
        return votes(evidence.votes(), each -> vote(each, sets)).then(valid -> claim(evidence, sets));
    }

    private VerificationResult<Evidence> claim(Evidence evidence, EpochSets sets) {
        if (evidence instanceof Evidence.InvalidHeader invalid
                && !sets.limits(evidence.round().epoch()).areExceededBy(invalid.header())) {
            return new VerificationResult.Invalid<>(PeerFault.INVALID_EVIDENCE, "the header is within the limits");
        }
        if (evidence instanceof Evidence.InvalidTransaction invalid && hasValidSignature(invalid.transaction())) {
            return new VerificationResult.Invalid<>(
                    PeerFault.INVALID_EVIDENCE, invalid.transaction() + " has a valid signature");
        }
        return accepted(evidence);
    }

    private boolean hasValidSignature(Transaction transaction) {
        SignatureScheme scheme = transaction.hasLongKey() ? votes : transactions;
        return scheme.verify(transaction.key(), transaction.signingBytes(), transaction.signature());
    }

    private static <T> VerificationResult<T> accepted(T value) {
        return new VerificationResult.Accepted<>(Verified.trusted(value));
    }
}
