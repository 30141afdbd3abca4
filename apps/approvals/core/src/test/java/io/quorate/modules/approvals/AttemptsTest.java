package io.quorate.modules.approvals;

import static io.quorate.modules.approvals.PolicyChain.OK;
import static io.quorate.modules.approvals.PolicyChain.person;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cancel;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Lapse;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** approvals.md, Attempts. */
class AttemptsTest {
    private final PolicyChain chain = new PolicyChain();

    @Test
    void aRequestThatWaitedWhileAnApproverLeftIsAskedAgainAndTheSuccessorVotes() {
        Opening first = chain.open(chain.request("release", "app"), "ann");
        chain.open(
                chain.amendment("bob leaves", next -> next.getGroupsBuilder(1).setPeople(0, person("ben", "ben"))),
                "ann",
                "cat");
        assertThat(chain.verdict(first).getLapse()).isEqualTo(Lapse.POLICY_AMENDED);

        Opening second = chain.open(chain.request("release", "app"), "ann");
        assertThat(chain.vote("bob", APPROVE, second)).isEqualTo("KEY_NOT_LISTED");
        chain.approve(second, "ben");
        assertThat(chain.standing(first).getStatus()).isEqualTo(Status.APPROVED);
    }

    @Test
    void askingAgainChangesNothingEvenIfTwoPipelinesSignedTheSameAttempt() {
        Opening.Builder rival = chain.request("release", "app").setSigner("ann");
        Opening first = chain.open(chain.request("release", "app"));
        assertThat(chain.tryOpen(rival)).isEqualTo(OK);
        assertThat(chain.tryOpen(chain.request("release", "other"))).isEqualTo("OTHER_ARTIFACT");
        chain.approve(first, "ann", "bob");
        assertThat(chain.tryOpen(chain.request("release", "app"))).isEqualTo(OK);

        assertThat(chain.request("release", "app").getId().getNumber()).isEqualTo(2);
        assertThat(chain.standing(first).getStatus()).isEqualTo(Status.APPROVED);
    }

    @Test
    void aNameThatWasOnceApprovedNeverStandsForAnotherArtifact() {
        Opening first = chain.open(chain.request("release", "app"), "ann", "bob");
        chain.vote("bob", WITHDRAW, first);
        assertThat(chain.cancel("ci2", first)).isEqualTo(OK);

        assertThat(chain.tryOpen(chain.request("release", "back door"))).isEqualTo("OTHER_ARTIFACT");
    }

    @Test
    void anApprovalStandsUntilItsRenewalIsApprovedAndNeverAgain() {
        Opening first = chain.open(chain.request("release", "app"), "ann", "bob");
        chain.open(chain.amendment("next", next -> {}), "ann", "bob");
        Opening.Builder renewal = chain.request("release", "app");
        renewal.getRequestBuilder().setRenewal(true);
        Opening second = chain.open(renewal, "ann");
        assertThat(chain.standing(first).getAttempt()).isEqualTo(first.getId());

        chain.approve(second, "cat");
        chain.vote("cat", WITHDRAW, second);
        assertThat(chain.standing(first).getAttempt()).isEqualTo(second.getId());
    }

    @Test
    void theOpenerOrItsMembersOperatorCancelsWhatIsNotApproved() {
        Opening waiting = chain.open(chain.request("waiting", "app"));
        Call.Builder unsigned = Call.newBuilder().setCancel(Cancel.newBuilder().setAttempt(waiting.getId()));
        assertThat(chain.cancel("ann", waiting)).isEqualTo("KEY_NOT_LISTED");
        assertThat(chain.send("b", unsigned)).isEqualTo("NOT_OWNER");
        assertThat(chain.send("a", unsigned)).isEqualTo(OK);
        assertThat(chain.status(waiting)).isEqualTo(Status.CANCELLED);
        assertThat(chain.cancel("ci", chain.open(chain.request("approved", "app"), "ann", "bob")))
                .isEqualTo("ATTEMPT_CLOSED");
    }

    @Test
    void aThiefCanOpenFewAttemptsAndTheyLapseWithTheReport() {
        Opening approved = chain.open(chain.request("release", "app"), "ann", "bob");
        List<Opening> junk = IntStream.range(0, 32)
                .mapToObj(index -> chain.open(chain.request("junk " + index, "junk")))
                .toList();
        assertThat(chain.tryOpen(chain.request("more", "junk"))).isEqualTo("TOO_MANY_WAITING");

        chain.reportStolen("a", "ci");

        assertThat(junk).allMatch(attempt -> chain.verdict(attempt).getLapse() == Lapse.OPENER_KEY_STOLEN);
        assertThat(chain.status(approved)).isEqualTo(Status.APPROVED);
        assertThat(chain.tryOpen("ci2", chain.request("more", "app").build())).isEqualTo(OK);
    }

    @Test
    void aThiefWhoOpensAndCancelsHoldsFewAttemptsAndErasesNeitherApprovalsNorTheLastRejection() {
        Opening approved = chain.open(chain.request("approved", "app"), "ann", "bob");
        Opening waiting = chain.open(chain.request("waiting", "app"));
        Opening rejected = chain.open(chain.request("release", "back door"));
        chain.vote("ann", Choice.REJECT, rejected);
        chain.vote("bob", Choice.REJECT, rejected);

        for (int round = 0; round < 50; round++) {
            assertThat(chain.cancel("ci", chain.open(chain.request("release", "back door"))))
                    .isEqualTo(OK);
            assertThat(chain.cancel(
                            "ci", chain.open(chain.amendment("change " + round, next -> next.setRequesterVotes(true)))))
                    .isEqualTo(OK);
        }

        PolicyState policy = new PolicyState(chain.tables(), PolicyChain.POLICY);
        assertThat(policy.attempts("", 1_000)).hasSize(1 + 32 + 4);
        assertThat(List.of(chain.status(approved), chain.status(waiting)))
                .containsExactly(Status.APPROVED, Status.WAITING);
        assertThat(Attempt.find(chain.tables(), rejected.getId())).isEmpty();
        assertThat(policy.stateOf(rejected.getId().getName()).getLastRejection().getSigner())
                .isEqualTo("bob");
    }

    @Test
    void aDeadlineIsInTheFutureAndAtMostAYearAhead() {
        Opening.Builder request = chain.request("release", "app");
        long soon = request.getDeadline();
        assertThat(chain.tryOpen(request.setDeadline(soon + Duration.ofDays(366).toMillis())))
                .isEqualTo("INVALID_DEADLINE");
        chain.pass(PolicyChain.HOUR);
        assertThat(chain.tryOpen(request.setDeadline(soon))).isEqualTo("INVALID_DEADLINE");
    }

    @Test
    void pruningKeepsWhatWasApprovedAndTheLastNumberOfAName() {
        Opening approved = chain.open(chain.request("approved", "app"), "ann", "bob");
        Opening lapsed = chain.open(chain.request("lapsed", "app"), "ann");
        chain.pass(Duration.ofDays(30));
        assertThat(chain.prune(lapsed)).isEqualTo("NOT_PRUNABLE");
        chain.pass(PolicyChain.HOUR);

        assertThat(chain.prune(approved)).isEqualTo("NOT_PRUNABLE");
        assertThat(chain.prune(lapsed)).isEqualTo(OK);
        assertThat(chain.tables().get(ApprovalTables.VOTES, ApprovalTables.keyOf(lapsed.getId(), 0)))
                .isEmpty();
        assertThat(chain.tryOpen(chain.request("lapsed", "app").setId(lapsed.getId())))
                .isEqualTo("WRONG_NUMBER");
    }
}
