package io.quorate.apps.approvals.simulation;

import static io.quorate.modules.proto.ApprovalsProto.Status.APPROVED;
import static io.quorate.modules.proto.ApprovalsProto.Status.WAITING;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Open;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.simulator.check.Violation;
import org.junit.jupiter.api.Test;

/** A second artifact under one name is found from calls and verdicts alone. */
class ArtifactCheckTest {
    private final ArtifactCheck check = new ArtifactCheck();

    private static Opening attempt(int number, String description, String... digests) {
        Opening.Builder opening = Opening.newBuilder()
                .setId(AttemptId.newBuilder()
                        .setName(Name.newBuilder().setPolicy("a/releases").setName("1.0"))
                        .setNumber(number))
                .setDescription(description);
        for (String digest : digests) {
            opening.getRequestBuilder().addSubjectsBuilder().setName("app").setSha256(ByteString.copyFromUtf8(digest));
        }
        return opening.build();
    }

    private void answer(Call.Builder call, Opening about, Status status) {
        check.succeeded(
                call.build(),
                Verdict.newBuilder().setAttempt(about.getId()).setStatus(status).build());
    }

    private static Call.Builder opening(Opening opening) {
        return Call.newBuilder().setOpen(Open.newBuilder().setOpening(opening));
    }

    private Opening open(Opening opening) {
        answer(opening(opening), opening, WAITING);
        return opening;
    }

    private Opening approve(Opening opening) {
        answer(Call.newBuilder().setApprove(Cast.newBuilder().setAttempt(opening.getId())), opening, APPROVED);
        return opening;
    }

    @Test
    void theArtifactMayChangeUntilTheFirstApprovalAndTheDescriptionOfSubjectsAfterIt() {
        open(attempt(1, "", "bad"));
        approve(open(attempt(2, "", "good")));

        assertThatCode(() -> approve(open(attempt(3, "renewed", "good")))).doesNotThrowAnyException();
    }

    @Test
    void aRequestForOtherSubjectsAfterAnApprovalIsAViolation() {
        approve(open(attempt(1, "", "good")));

        assertThatThrownBy(() -> open(attempt(2, "", "bad")))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("attempt 2 of 1.0 under a/releases was requested with another artifact");
    }

    @Test
    void withoutSubjectsTheDescriptionIsTheArtifact() {
        approve(open(attempt(1, "pay 10")));

        assertThatThrownBy(() -> open(attempt(2, "pay 99"))).isInstanceOf(Violation.class);
    }

    @Test
    void aLateApprovalOfAnEarlierArtifactIsAViolation() {
        Opening earlier = open(attempt(1, "", "bad"));
        approve(open(attempt(2, "", "good")));

        assertThatThrownBy(() -> approve(earlier))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("attempt 1 of 1.0 under a/releases was approved with another artifact");
    }

    @Test
    void answeringARequestWithTheApprovalOfAnotherArtifactIsAViolation() {
        Opening approved = approve(open(attempt(1, "", "good")));

        assertThatThrownBy(() -> answer(opening(attempt(2, "", "bad")), approved, APPROVED))
                .isInstanceOf(Violation.class);
    }

    @Test
    void aRequestThatOpensNothingIsNoAttempt() {
        Opening waiting = open(attempt(1, "", "bad"));
        answer(opening(attempt(2, "", "bad")), waiting, WAITING);
        approve(open(attempt(2, "", "good")));

        assertThatCode(() -> open(attempt(3, "", "good"))).doesNotThrowAnyException();
    }

    @Test
    void anApprovalWithoutAnOpeningIsAViolation() {
        assertThatThrownBy(() -> approve(attempt(1, "", "good")))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("never opened");
    }
}
