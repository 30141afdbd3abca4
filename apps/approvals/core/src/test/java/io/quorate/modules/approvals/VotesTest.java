package io.quorate.modules.approvals;

import static io.quorate.modules.approvals.PolicyChain.OK;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Lapse;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.protocol.types.ChainId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** approvals.md, Votes and Revocations. */
class VotesTest {
    private final PolicyChain chain = new PolicyChain();
    private final Opening release = chain.open(chain.request("release-1", "app"));

    @Test
    void aPersonWithASpareKeyCountsOnce() {
        chain.approve(release, "ann", "ann2");

        assertThat(chain.status(release)).isEqualTo(Status.WAITING);
        assertThat(chain.verdict(release).getMissingList()).containsExactly("bob", "cat");
    }

    @Test
    void aRequesterHasNoVoteOnTheirOwnRequestUnlessTheVersionAllowsIt() {
        Opening own = chain.open(chain.request("own", "app").setSigner("ann"));
        assertThat(chain.vote("ann2", APPROVE, own)).isEqualTo("OWN_REQUEST");

        chain.open(chain.amendment("allow", next -> next.setRequesterVotes(true)), "ann", "bob");
        assertThat(chain.status(chain.open(chain.request("own", "app").setSigner("ann"), "ann", "bob")))
                .isEqualTo(Status.APPROVED);
    }

    @Test
    void anApprovalThatLosesAVoteToATheftWaitsForThoseWhoCanStillSign() {
        chain.approve(release, "ann", "bob");
        assertThat(chain.reportStolen("b", "bob")).isEqualTo(OK);

        assertThat(chain.status(release)).isEqualTo(Status.WAITING);
        assertThat(chain.verdict(release).getMissingList()).containsExactly("bob", "cat");
        chain.approve(release, "bob2");
        assertThat(chain.status(release)).isEqualTo(Status.APPROVED);
    }

    @Test
    void anApprovalThatWasHeldBackCannotDefeatARejectionWithAnyKeyInEitherOrder() {
        chain.approve(release, "cat");
        assertThat(chain.relay(chain.signedVote("ann2", REJECT, release, 1))).isEqualTo(OK);
        assertThat(chain.relay(chain.signedVote("ann", APPROVE, release, 1))).isEqualTo("WRONG_NUMBER");

        assertThat(chain.relay(chain.signedVote("bob", APPROVE, release, 1))).isEqualTo(OK);
        assertThat(chain.relay(chain.signedVote("bob2", REJECT, release, 1))).isEqualTo(OK);
        assertThat(chain.status(release)).isEqualTo(Status.REJECTED);
    }

    @Test
    void aKeyApprovesThreeTimesAndCanAlwaysTakeItBack() {
        assertThat(chain.vote("ann", WITHDRAW, release)).isEqualTo(OK);
        for (int time = 0; time < Attempt.MAX_APPROVALS; time++) {
            chain.approve(release, "ann");
            assertThat(chain.vote("ann", WITHDRAW, release)).isEqualTo(OK);
        }

        assertThat(chain.vote("ann", APPROVE, release)).isEqualTo("TOO_MANY_STATEMENTS");
        assertThat(chain.vote("ann", REJECT, release)).isEqualTo("TOO_MANY_STATEMENTS");
    }

    @Test
    void aKeyThatCouldNotTakeAnApprovalBackCannotGiveIt() {
        for (int time = 0; time < Attempt.MAX_OPPOSITIONS; time++) {
            assertThat(chain.vote("ann", REJECT, release)).isEqualTo(OK);
        }

        assertThat(chain.vote("ann", APPROVE, release)).isEqualTo("TOO_MANY_STATEMENTS");
    }

    @Test
    void aSignatureHoldsOnlyForItsOwnStatement() {
        Call.Builder forOther = chain.signedVote("ann", APPROVE, chain.open(chain.request("release-2", "app")), 1);
        forOther.getApproveBuilder().setAttempt(release.getId());
        assertThat(chain.relay(forOther)).isEqualTo("INVALID_SIGNATURE");

        Cast.Builder turned = chain.signedVote("ann", REJECT, release, 1).getOpposeBuilder();
        turned.getVoteBuilder().setChoice(APPROVE);
        assertThat(chain.relay(Call.newBuilder().setApprove(turned))).isEqualTo("INVALID_SIGNATURE");
    }

    @Test
    void aRevokedKeyCanOnlyWithdrawItsOwnStandingVote() {
        chain.approve(release, "ann", "bob", "bob2");
        chain.revoke("a", "ann");
        chain.revoke("b", "bob");
        assertThat(chain.status(release)).isEqualTo(Status.APPROVED);

        assertThat(chain.vote("bob", WITHDRAW, release)).isEqualTo("SIGNER_REVOKED");
        assertThat(chain.vote("ann", REJECT, release)).isEqualTo("SIGNER_REVOKED");
        assertThat(chain.vote("ann", WITHDRAW, release)).isEqualTo(OK);
        assertThat(chain.status(release)).isEqualTo(Status.WAITING);
    }

    @Test
    void aMemberRevokesOnlyItsOwnKeysAndLowersNoThreshold() {
        assertThat(chain.revoke("a", "bob")).isEqualTo("KEY_NOT_LISTED");
        chain.approve(release, "ann");
        List.of("bob", "bob2", "cat", "cat2").forEach(key -> chain.revoke(key.substring(0, 1), key));

        assertThat(chain.verdict(release).getLapse()).isEqualTo(Lapse.TOO_FEW_KEYS);
    }

    @Test
    void onlyTheOwnerLiftsARevocationOnceAndThatRevivesNoVote() {
        chain.approve(release, "ann", "bob");
        chain.reportStolen("b", "bob");
        assertThat(chain.relay(chain.signedLift("b operator", "b", "bob"))).isEqualTo("NOT_OWNER");
        assertThat(chain.relay(chain.signedLift("a owner", "b", "bob"))).isEqualTo("NOT_OWNER");

        Call.Builder lift = chain.signedLift("b owner", "b", "bob");
        assertThat(chain.relay(lift)).isEqualTo(OK);
        assertThat(chain.status(release)).isEqualTo(Status.WAITING);
        chain.approve(release, "bob");
        assertThat(chain.status(release)).isEqualTo(Status.APPROVED);

        chain.revoke("b", "bob");
        assertThat(chain.relay(lift)).isEqualTo("INVALID_SIGNATURE");
    }

    @Test
    void afterAChainRestartOldVotesStandAndNewOnesNameTheNewChain() {
        chain.approve(release, "ann");
        Call.Builder forOldChain = chain.signedVote("bob", APPROVE, release, 1);
        chain.restart(new ChainId(Sha256.hash(new byte[] {2})), chain.genesis().members(), 100);

        assertThat(chain.relay(forOldChain)).isEqualTo("INVALID_SIGNATURE");
        chain.approve(release, "bob");
        assertThat(chain.status(release)).isEqualTo(Status.APPROVED);
    }
}
