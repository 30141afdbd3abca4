package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Signed;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Judges a request from entries that a malicious quorum may have forged. It checks every signature, and the descent of
 * the request's version from the caller's pin. See approvals.md, Verification. As thread-safe as its tables.
 *
 * @param tables the entries. A reader that lacks the proof of an entry must throw {@link IllegalArgumentException}, and
 *     must not report the entry as absent
 * @param scheme the scheme of post-quantum keys that genesis names
 */
public record ApprovalVerifier(StateReader tables, SignatureScheme scheme) {
    /**
     * What the caller wants to know. No part of it may be taken from the entries.
     *
     * @param pin the hash of any version of the policy
     * @param name the name of the request
     * @param subjects what the caller is about to use; it need not be all that was requested
     * @param validAt the time at which the approval must be valid; it differs from {@code time} only in an audit
     * @param acceptsOlderVersions whether the attempt may be under a version before the pin
     */
    public record Question(
            Hash pin,
            String name,
            List<Subject> subjects,
            BlockTime time,
            BlockTime validAt,
            boolean acceptsOlderVersions) {
        public Question {
            subjects = List.copyOf(subjects);
        }
    }

    /** The answer to a question. */
    public sealed interface Finding {
        /** The attempt is authentic and has the caller's subjects. Only its verdict says whether it is approved. */
        record Judged(Attempt attempt, Verdict verdict) implements Finding {}

        /**
         * The entries give no verdict on what the caller asked.
         *
         * @param message a sentence for the user
         * @param found the attempt, if it is authentic but is not the one that the caller needs
         */
        record Refused(Cause cause, String message, Optional<Judged> found) implements Finding {
            public Refused(Cause cause, String message) {
                this(cause, message, Optional.empty());
            }
        }
    }

    /** Why there is no verdict. */
    public enum Cause {
        UNKNOWN_PIN,
        NOT_REQUESTED,
        OLDER_VERSION,
        OTHER_SUBJECTS,
        INVALID
    }

    /** Answers a question. It never throws for malformed entries. */
    public Finding verify(Question question) {
        try {
            return judge(question);
        } catch (IllegalArgumentException e) {
            return new Finding.Refused(
                    Cause.INVALID,
                    "the receipt is forged, or was fetched for another request or pin: " + e.getMessage());
        }
    }

    private Finding judge(Question question) {
        Optional<PolicyState> policy = PolicyState.byPin(tables, question.pin());
        if (policy.isEmpty()) {
            return new Finding.Refused(
                    Cause.UNKNOWN_PIN, "no version of a policy has this hash: check the pin and the chain");
        }
        Name name = policy.get().nameOf(question.name(), false);
        // Which of them stands depends on both, and an attempt that is shown must not lack an entry later.
        for (Attempt attempt : policy.get().latest(name)) {
            requireAuthentic(question.pin(), name, attempt);
            attempt.readKeyStates();
        }
        Optional<Attempt> standing = Verdicts.standing(tables, name, question.validAt());
        if (standing.isEmpty()) {
            return new Finding.Refused(Cause.NOT_REQUESTED, "the policy has no request of this name");
        }
        Attempt attempt = standing.get();
        if (isRefusedAsOlder(attempt, question)) {
            // The approval does not stand for this caller, so its renewal answers, if there is one.
            attempt = policy.get().last(name).orElse(attempt);
        }
        Finding.Judged judged = new Finding.Judged(attempt, Verdicts.of(attempt, question.time(), question.validAt()));
        if (isRefusedAsOlder(attempt, question)) {
            return new Finding.Refused(
                    Cause.OLDER_VERSION,
                    "the request was made under version "
                            + attempt.version().message().getNumber() + " of the policy, which is older than the pin",
                    Optional.of(judged));
        }
        List<Subject> requested = attempt.opening().getRequest().getSubjectsList();
        Optional<String> difference = Subjects.difference(question.subjects(), requested);
        if (difference.isPresent()) {
            return new Finding.Refused(Cause.OTHER_SUBJECTS, difference.get(), Optional.of(judged));
        }
        return judged;
    }

    private boolean isRefusedAsOlder(Attempt attempt, Question question) {
        return !question.acceptsOlderVersions() && isOlder(attempt, Formats.bytes(question.pin()));
    }

    private boolean isOlder(Attempt attempt, ByteString pin) {
        return attempt.version().message().getNumber()
                < PolicyState.stored(tables, pin).getVersion().getNumber();
    }

    /**
     * Checks that an attempt is one of this name, that its statements are signed, and that its version descends from
     * the pin by signed amendments or is an ancestor of the pin.
     *
     * @throws IllegalArgumentException if the entries are forged or incomplete
     */
    public void requireAuthentic(Hash pin, Name name, Attempt attempt) {
        Formats.require(attempt.id().getName().equals(name), "the attempt is one of another request");
        requireSigned(attempt);
        PolicyState policy = new PolicyState(tables, name.getPolicy());
        ByteString own = attempt.opening().getVersion();
        Formats.require(PolicyVersion.hash(attempt.version().message()).equals(own), "a version has another hash");
        if (isOlder(attempt, Formats.bytes(pin))) {
            // The pin vouches for all versions before it by their hashes.
            policy.versionsAfter(own, Formats.bytes(pin));
        } else {
            policy.versionsAfter(Formats.bytes(pin), own).forEach(this::requireInstalled);
        }
    }

    /**
     * The policy of a pin, after checking that its current version descends from the pin by signed amendments. Empty if
     * no version has this hash.
     *
     * @throws IllegalArgumentException if the entries are forged or incomplete
     */
    public Optional<PolicyState> authenticPolicy(Hash pin) {
        Optional<PolicyState> policy = PolicyState.byPin(tables, pin);
        policy.ifPresent(found ->
                found.versionsAfter(Formats.bytes(pin), found.currentHash()).forEach(this::requireInstalled));
        return policy;
    }

    /**
     * Checks the signatures that installed a version. Thefts are ignored, because a version takes effect for good.
     *
     * @throws IllegalArgumentException if the entries are forged or incomplete
     */
    public void requireInstalled(StoredVersion stored) {
        Attempt amendment = Attempt.find(tables, stored.getAmendment())
                .filter(found ->
                        found.isAmendment() && found.opening().getNextVersion().equals(stored.getVersion()))
                .orElseThrow(() -> new IllegalArgumentException("no amendment proposes one of the versions"));
        requireSigned(amendment);
        Predicate<VoterKey> approves = key -> amendment.voteOf(key).getVote().getChoice() == Choice.APPROVE;
        Formats.require(
                Verdicts.meetsThreshold(
                        amendment, person -> person.keys().stream().anyMatch(approves)),
                "too few people have approved one of the versions");
    }

    private void requireSigned(Attempt attempt) {
        Opening opening = attempt.opening();
        Openings.check(opening);
        // Who has opened a request decides who has a vote on it.
        attempt.opener();
        requireSigned(attempt.stored().getSigned(), chain -> PolicyStatements.opening(chain, opening));
        for (StoredVote stored : attempt.votes()) {
            Formats.checkVote(stored.getVote());
            Formats.require(
                    attempt.voter(PolicyKeys.signerOf(stored.getSigned()))
                            .map(KeyHolder::name)
                            .equals(Optional.of(stored.getVote().getSigner())),
                    "a vote is signed by a key that the policy does not list for its signer");
            requireSigned(stored.getSigned(), chain -> PolicyStatements.vote(chain, opening, stored.getVote()));
        }
        if (attempt.state().getCancellation().hasSignature()) {
            requireSigned(attempt.state().getCancellation(), chain -> PolicyStatements.cancellation(chain, opening));
        }
    }

    /** A statement may name a chain from before a restart. The hash of its version binds it to the policy. */
    private void requireSigned(Signed signed, Function<ChainId, StatementText> statement) {
        Formats.require(
                signed.getTime() >= 0 && signed.getTime() <= Openings.MAX_TIME, "a statement has an impossible time");
        ChainId chain = new ChainId(Hash.of(signed.getChain().toByteArray()));
        Formats.require(
                VoteSignature.of(signed.getSignature()).verifies(statement.apply(chain), scheme),
                "a signature is not valid");
    }
}
