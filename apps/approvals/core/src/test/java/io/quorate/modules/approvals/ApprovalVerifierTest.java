package io.quorate.modules.approvals;

import static io.quorate.modules.approvals.PolicyChain.firstVersion;
import static io.quorate.modules.approvals.PolicyChain.person;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.MemberChain;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableStore;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.ApprovalVerifier.Cause;
import io.quorate.modules.approvals.ApprovalVerifier.Finding;
import io.quorate.modules.approvals.ApprovalVerifier.Question;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.AttemptState;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Policy;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** approvals.md, Verification. A malicious quorum can write any entry, but holds only the keys of mal and max. */
class ApprovalVerifierTest {
    private final PolicyChain chain = new PolicyChain();
    private final Version first = chain.current();
    private Version pinned = first;
    private boolean acceptsOlderVersions;

    @Test
    void theFirstPinOutlastsAmendmentsAndTheTheftOfAKeyThatSignedThem() {
        chain.open(
                chain.amendment("bob leaves", next -> next.getGroupsBuilder(1).setPeople(0, person("ben", "ben"))),
                "ann",
                "cat");
        chain.open(chain.amendment("next", next -> {}), "ben", "cat");
        chain.reportStolen("c", "cat");

        assertThat(verify(chain.open(chain.request("release", "app"), "ann", "ben")))
                .isEqualTo(Status.APPROVED);
    }

    @Test
    void aVersionBeforeThePinIsAcceptedOnlyOnRequest() {
        Opening release = chain.open(chain.request("release", "app"), "ann", "bob");
        pinned = chain.open(chain.amendment("next", next -> {}), "ann", "bob").getNextVersion();
        assertThat(verify(release)).isEqualTo(Cause.OLDER_VERSION);

        acceptsOlderVersions = true;
        assertThat(verify(release)).isEqualTo(Status.APPROVED);
        assertThat(verify(approvedByForgers(takeOver(firstVersion()).build(), AttemptId.getDefaultInstance())))
                .isEqualTo(Cause.INVALID);
    }

    @Test
    void anAuditMovesOnlyTheCheckOfValidity() {
        Opening.Builder request = chain.request("release", "app");
        request.getRequestBuilder().setValidUntil(request.getDeadline());
        Opening release = chain.open(request, "ann", "bob");
        BlockTime then = chain.time();
        chain.pass(Duration.ofDays(400));
        assertThat(verify(release)).isEqualTo(Status.EXPIRED);
        assertThat(verify(release, then)).isEqualTo(Status.APPROVED);

        chain.reportStolen("b", "bob");
        assertThat(verify(release, then)).isEqualTo(Status.LAPSED);
    }

    @Test
    void theCallersPinNameAndSubjectsMustMatch() {
        Opening release = chain.open(chain.request("release", "app"), "ann", "bob");
        assertThat(verify(chain.request("other", "app").build())).isEqualTo(Cause.NOT_REQUESTED);
        assertThat(verify(chain.request("release", "back door").build())).isEqualTo(Cause.OTHER_SUBJECTS);
        assertThat(verify(release.toBuilder().clearRequest().build())).isEqualTo(Cause.OTHER_SUBJECTS);
        pinned = firstVersion().setMinGroups(1).build();
        assertThat(verify(release)).isEqualTo(Cause.UNKNOWN_PIN);
    }

    @Test
    void aForgedVersionIsRefusedWhateverItClaimsToBeInstalledBy() {
        Opening request = chain.open(chain.request("release", "app"), "ann", "bob");
        Opening unapproved =
                chain.open(chain.amendment("take over", ApprovalVerifierTest::takeOver), "ann", "mal", "max");
        Opening other = chain.open(chain.amendment("next", next -> {}), "ann", "bob");

        for (AttemptId installer :
                List.of(AttemptId.getDefaultInstance(), request.getId(), unapproved.getId(), other.getId())) {
            assertThat(verify(approvedByForgers(unapproved.getNextVersion(), installer)))
                    .isEqualTo(Cause.INVALID);
        }

        forgeVote(unapproved, 3, voteAt(other, 1));
        assertThat(verify(approvedByForgers(unapproved.getNextVersion(), unapproved.getId())))
                .isEqualTo(Cause.INVALID);
    }

    @Test
    void anotherVersionCannotBeStoredUnderThePin() {
        Opening release = chain.open(chain.request("release", "app"), "ann");
        forge(
                ApprovalTables.VERSIONS,
                Formats.hex(release.getVersion()),
                StoredVersion.newBuilder()
                        .setVersion(firstVersion().setMinGroups(1))
                        .build());

        assertThat(chain.status(release)).isEqualTo(Status.APPROVED);
        assertThat(verify(release)).isEqualTo(Cause.INVALID);
    }

    @Test
    void aVoteCanNeitherBeRepeatedNorMovedNorTurned() {
        Opening other = chain.open(chain.request("other", "app"), "bob");
        Opening release = chain.open(chain.request("release", "app"), "ann");
        chain.vote("bob", REJECT, release);
        StoredVote.Builder turned = voteAt(release, 1).toBuilder();
        turned.getVoteBuilder().setChoice(APPROVE);

        forgeVote(release, 1, voteAt(release, 0));
        assertThat(verify(release)).isEqualTo(Cause.INVALID);
        for (StoredVote forged : List.of(voteAt(other, 0), turned.build(), StoredVote.getDefaultInstance())) {
            forgeVote(release, 1, forged);
            assertThat(verify(release)).isEqualTo(Cause.INVALID);
        }
    }

    @Test
    void anApprovalCannotBeMovedToAnotherName() {
        Opening test = chain.open(chain.request("test build", "app"), "ann", "bob");
        Opening release = chain.open(chain.request("release", "app"));
        forge(
                ApprovalTables.OPENINGS,
                ApprovalTables.keyOf(release.getId()),
                Attempt.require(chain.tables(), test.getId()).stored());

        assertThat(verify(release)).isEqualTo(Cause.INVALID);
    }

    private static Version.Builder takeOver(Version.Builder version) {
        version.getGroupsBuilder(1).setPeople(0, person("mal", "mal"));
        version.getGroupsBuilder(2).setPeople(0, person("max", "max"));
        return version;
    }

    /** Makes a version current without asking anybody, and has a new request approved under it. */
    private Opening approvedByForgers(Version version, AttemptId installer) {
        ByteString hash = PolicyVersion.hash(version);
        forge(
                ApprovalTables.VERSIONS,
                Formats.hex(hash),
                StoredVersion.newBuilder()
                        .setVersion(version)
                        .setAmendment(installer)
                        .build());
        forge(
                ApprovalTables.POLICIES,
                PolicyChain.POLICY,
                Policy.newBuilder().setCurrent(hash).build());
        Opening request = chain.open(chain.request("forged " + chain.height(), "back door"), "mal", "max");
        assertThat(chain.status(request)).isEqualTo(Status.APPROVED);
        return request;
    }

    private StoredVote voteAt(Opening attempt, int index) {
        return chain.tables()
                .get(ApprovalTables.VOTES, ApprovalTables.keyOf(attempt.getId(), index))
                .orElseThrow();
    }

    private void forgeVote(Opening attempt, int index, StoredVote vote) {
        forge(ApprovalTables.VOTES, ApprovalTables.keyOf(attempt.getId(), index), vote);
        forge(
                ApprovalTables.ATTEMPTS,
                ApprovalTables.keyOf(attempt.getId()),
                AttemptState.newBuilder().setVotes(index + 1).build());
    }

    private <V extends Message> void forge(Table<V> table, String key, V value) {
        chain.plant(state -> new TableStore(state, ApprovalsModule.SCHEMA).put(table, key, value));
    }

    private Object verify(Opening request) {
        return verify(request, chain.time());
    }

    /** Asks for the name and subjects of a request, and returns the status or the cause of the refusal. */
    private Object verify(Opening request, BlockTime validAt) {
        Question question = new Question(
                Hash.of(PolicyVersion.hash(pinned).toByteArray()),
                request.getId().getName().getName(),
                request.getRequest().getSubjectsList(),
                chain.time(),
                validAt,
                acceptsOlderVersions);
        Finding finding = new ApprovalVerifier(chain.tables(), MemberChain.SCHEME).verify(question);
        return finding instanceof Finding.Judged judged
                ? judged.verdict().getStatus()
                : ((Finding.Refused) finding).cause();
    }
}
