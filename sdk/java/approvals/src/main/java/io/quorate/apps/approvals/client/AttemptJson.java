package io.quorate.apps.approvals.client;

import io.quorate.api.json.Doc;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** All that an approver needs to know about an attempt. Its signatures are in its receipt. */
public record AttemptJson(
        @Doc("its name and verdict") AttemptSummary summary,
        @Doc("the hash of the version that judges it") Hash version,
        @Doc("that version's number") int versionNumber,
        @Doc("the opener's words, which nothing checks") String description,

        @Doc("where the opener says that approvers can read more")
        Optional<String> link,

        @Doc("what a request asks to approve") List<SubjectJson> subjects,

        @Doc("the time from which on the approval is no longer valid")
        Optional<BlockTime> validUntilMillis,

        @Doc("what an amendment asks to install") Optional<NextVersionJson> nextVersion,

        @Doc("the last statement of each key that has voted")
        List<VoteJson> votes,

        @Doc("the keys that may vote") List<VoterJson> voters) {

    /** A file, image or other artifact. */
    public record SubjectJson(
            @Doc("its name, which is printable ASCII") String name,
            @Doc("its SHA-256 digest") Hash sha256) {}

    /** The version that an amendment proposes. */
    public record NextVersionJson(
            @Doc("its hash") Hash pin,
            @Doc("its number") int number,

            @Doc("the difference from the version before: lines that begin with - or +")
            List<String> changes,

            @Doc("how one member or one lost key could block all later amendments")
            List<String> warnings) {

        public static NextVersionJson of(PolicyVersion before, PolicyVersion next) {
            return new NextVersionJson(
                    next.pin(),
                    next.message().getNumber(),
                    VersionText.changes(before, next),
                    VersionText.warnings(next));
        }
    }

    /** A key's last statement. */
    public record VoteJson(
            @Doc("the person") String signer,
            @Doc("APPROVE, REJECT or WITHDRAW") String choice,
            @Doc("the person's comment") Optional<String> comment,
            @Doc("the key's fingerprint") String key,

            @Doc("the host that a passkey relies on; absent for other keys")
            Optional<String> host,

            @Doc(
                    "whether only the amendment's next version lists the key for this name, so that anybody may have signed")
            boolean newKey,

            @Doc("when the chain accepted it") BlockTime timeMillis,
            @Doc("whether it still stands") Standing standing) {

        static VoteJson of(Attempt attempt, StoredVote stored) {
            VoterKey key = PolicyKeys.signerOf(stored.getSigned());
            ApprovalsProto.Vote vote = stored.getVote();
            return new VoteJson(
                    vote.getSigner(),
                    vote.getChoice().name(),
                    nonEmpty(vote.getComment()),
                    key.fingerprint(),
                    key.passkeyHost(),
                    attempt.isNewKey(key),
                    new BlockTime(stored.getSigned().getTime()),
                    Standing.of(attempt, key));
        }
    }

    /** What has become of a statement. */
    public enum Standing {
        /** It is the person's vote. */
        STANDS,
        /** The person has since signed with another key. */
        REPLACED,
        /** Its key has since been reported as stolen. */
        STOLEN;

        /** What has become of the last statement of a key. */
        public static Standing of(Attempt attempt, VoterKey key) {
            if (attempt.stands(key)) {
                return STANDS;
            }
            return attempt.isStolenSinceVote(key) ? STOLEN : REPLACED;
        }
    }

    /** A key that may vote. */
    public record VoterJson(
            @Doc("the name under which it signs") String name,
            @Doc("the member of that person") String member,
            @Doc("the key's fingerprint") String key,

            @Doc("the host that a passkey relies on; absent for other keys")
            Optional<String> host,

            @Doc("the line of an SSH public key, or the address of a post-quantum key")
            String publicKey,

            @Doc("the number that its next statement must have")
            int nextNumber,

            @Doc("whether it is revoked, and can only withdraw its own vote")
            boolean revoked,

            @Doc("true if its vote counts only under an amendment's next version; otherwise absent")
            Optional<Boolean> nextVersionOnly) {}

    public static AttemptJson of(Attempt attempt, Verdict verdict) {
        Opening opening = attempt.opening();
        Request request = opening.getRequest();
        List<VoterJson> voters = new ArrayList<>();
        for (VoterKey key : attempt.votingKeys()) {
            boolean counts =
                    attempt.version().people().anyMatch(person -> person.keys().contains(key));
            attempt.voter(key)
                    .filter(attempt::hasVote)
                    .ifPresent(person -> voters.add(new VoterJson(
                            person.name(),
                            person.member(),
                            key.fingerprint(),
                            key.passkeyHost(),
                            key.toString(),
                            attempt.nextNumber(key),
                            attempt.isRevoked(key),
                            counts ? Optional.empty() : Optional.of(true))));
        }
        return new AttemptJson(
                AttemptSummary.of(attempt, verdict),
                attempt.version().pin(),
                attempt.version().message().getNumber(),
                opening.getDescription(),
                nonEmpty(opening.getLink()),
                request.getSubjectsList().stream()
                        .map(subject -> new SubjectJson(
                                subject.getName(), Hash.of(subject.getSha256().toByteArray())))
                        .toList(),
                request.hasValidUntil() ? Optional.of(new BlockTime(request.getValidUntil())) : Optional.empty(),
                attempt.isAmendment()
                        ? Optional.of(NextVersionJson.of(
                                attempt.version(), attempt.versions().get(1)))
                        : Optional.empty(),
                votes(attempt),
                voters);
    }

    static List<VoteJson> votes(Attempt attempt) {
        return attempt.votes().stream().map(vote -> VoteJson.of(attempt, vote)).toList();
    }

    private static Optional<String> nonEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
