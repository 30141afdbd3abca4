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
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Judges a request from entries that a malicious quorum may have forged. It checks every signature, and the descent of the
 * request's version from the caller's pin. See policies.md, Verification. As thread-safe as its tables.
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

        /** The entries give no verdict. The message is a sentence for the user. */
        record Refused(Cause cause, String message) implements Finding {}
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
            return new Finding.Refused(Cause.INVALID, "the entries are forged or incomplete: " + e.getMessage());
        }
    }

    private Finding judge(Question question) {
        ByteString pin = Formats.bytes(question.pin());
        if (tables.get(ApprovalTables.VERSIONS, Formats.hex(pin)).isEmpty()) {
            return new Finding.Refused(
                    Cause.UNKNOWN_PIN, "no version of a policy has this hash: check the pin and the chain");
        }
        Version pinned = version(pin).getVersion();
        Name name = Name.newBuilder()
                .setPolicy(pinned.getPolicy())
                .setName(question.name())
                .build();
        Optional<Attempt> standing = Verdicts.standing(tables, name, question.validAt());
        if (standing.isEmpty()) {
            return new Finding.Refused(Cause.NOT_REQUESTED, "the policy has no request of this name");
        }
        Attempt attempt = standing.get();
        Formats.require(attempt.id().getName().equals(name), "the attempt is one of another request");
        requireSigned(attempt);

        ByteString own = attempt.opening().getVersion();
        if (version(own).getVersion().getNumber() >= pinned.getNumber()) {
            versionsAfter(pin, own).forEach(this::requireInstalled);
        } else {
            // The pin vouches for all versions before it by their hashes.
            versionsAfter(own, pin);
            if (!question.acceptsOlderVersions()) {
                return new Finding.Refused(
                        Cause.OLDER_VERSION,
                        "the request was made under a version before the pin: have it renewed, or accept older versions");
            }
        }

        List<Subject> requested = attempt.opening().getRequest().getSubjectsList();
        if (!requested.containsAll(question.subjects()) || (question.subjects().isEmpty() && !requested.isEmpty())) {
            return new Finding.Refused(
                    Cause.OTHER_SUBJECTS,
                    "give at least one of the request's subjects and no other, each with its name and digest");
        }
        return new Finding.Judged(attempt, Verdicts.of(attempt, question.time(), question.validAt()));
    }

    private StoredVersion version(ByteString hash) {
        StoredVersion stored = tables.getOrDefault(ApprovalTables.VERSIONS, Formats.hex(hash));
        Formats.require(
                PolicyVersion.hash(stored.getVersion()).equals(hash), "a version is missing, or has another hash");
        return stored;
    }

    /** The versions that lead from an ancestor to its descendant, newest first. Hashes cannot form a cycle. */
    private List<StoredVersion> versionsAfter(ByteString ancestor, ByteString descendant) {
        List<StoredVersion> versions = new ArrayList<>();
        for (ByteString hash = descendant; !hash.equals(ancestor); ) {
            Formats.require(!hash.isEmpty(), "the request's version is not related to the pin");
            StoredVersion stored = version(hash);
            versions.add(stored);
            hash = stored.getVersion().getPrevious();
        }
        return versions;
    }

    /** Thefts are ignored, because a version takes effect for good. */
    private void requireInstalled(StoredVersion stored) {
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
            requireSigned(stored.getSigned(), chain -> PolicyStatements.vote(chain, opening, stored.getVote()));
        }
        if (attempt.state().getCancellation().hasSignature()) {
            requireSigned(attempt.state().getCancellation(), chain -> PolicyStatements.cancellation(chain, opening));
        }
    }

    /** A statement may name a chain from before a restart. The hash of its version binds it to the policy. */
    private void requireSigned(Signed signed, Function<ChainId, StatementText> statement) {
        ChainId chain = new ChainId(Hash.of(signed.getChain().toByteArray()));
        Formats.require(
                VoteSignature.of(signed.getSignature()).verifies(statement.apply(chain), scheme),
                "a signature is not valid");
    }
}
