package io.quorate.client;

import static io.quorate.client.ApprovalChain.ALL;
import static io.quorate.client.ApprovalChain.ANN;
import static io.quorate.client.ApprovalChain.APP;
import static io.quorate.client.ApprovalChain.BEN;
import static io.quorate.client.ApprovalChain.CLEO;
import static io.quorate.client.ApprovalChain.DAN;
import static io.quorate.client.ApprovalChain.NOTES;
import static io.quorate.client.JudgedVote.Verdict.BAD_SIGNATURE;
import static io.quorate.modules.statements.Request.REJECT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Receipt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the users of policies are told. {@link PolicyVectors} and its siblings have a case for each rule. */
class PolicyTest {
    private final ApprovalChain chain = new ApprovalChain(new VectorFiles());
    private final Policy threeOfFour = chain.policy(3, ALL);

    @Test
    void allConsensusKeysCannotForgeTheApprovalOfAnotherDigest() {
        chain.open("release");
        chain.approve(ANN, BEN, CLEO);
        RequestSubject backDoor = ApprovalChain.subject(APP.name(), "another program");
        Receipt forged = chain.forged()
                .request(request -> request.getSubjectsBuilder(0)
                        .setSha256(ByteString.copyFrom(backDoor.sha256().toBytes())))
                .receipt();

        assertThat(new OfflineVerifier(chain.genesis).verify(forged, Optional.empty()))
                .isInstanceOf(Outcome.Proven.class);
        Approval.NotMet unmet = (Approval.NotMet) verify(threeOfFour, forged, backDoor);
        assertThat(unmet.reason())
                .isEqualTo("0 of the 3 required groups have signed, and too few approvers can still vote");
        assertThat(unmet.votes()).map(JudgedVote::verdict).containsExactly(BAD_SIGNATURE, BAD_SIGNATURE, BAD_SIGNATURE);
    }

    @Test
    void threeForAndOneAgainstCountAsThree() {
        chain.open("release");
        chain.vote(DAN, REJECT, "not rebuilt");
        chain.approve(ANN, BEN, CLEO);

        Approval.Approved approved = (Approval.Approved) verify(threeOfFour, chain.receipt(), APP);

        assertThat(approved.votes())
                .filteredOn(JudgedVote::counts)
                .map(vote -> vote.ballot().voter())
                .containsExactly(ANN, BEN, CLEO);
        assertThat(approved.votes().get(0).ballot().comment()).isEqualTo("not rebuilt");
    }

    @Test
    void aKeyThatWasRevokedAsStolenDoesNotCompleteAnApproval() {
        chain.open("release");
        chain.approve(ANN, BEN);
        chain.send(BEN, InstanceKeyRules.revokeAsStolen(BEN, Optional.empty()));
        chain.approve(CLEO);

        Approval.NotMet unmet = (Approval.NotMet) verify(threeOfFour, chain.receipt(), APP);

        assertThat(unmet.reason()).isEqualTo("the decision has no result yet: 2 of the 3 required groups have signed");
        assertThat(unmet.votes().get(1).ballot().withdrawal().map(SignedBallot.Withdrawal::cause))
                .contains(SignedBallot.Cause.STOLEN_KEY);
    }

    @Test
    void addingAnApproverKeepsEarlierReceiptsApproved() {
        chain.open("release");
        chain.approve(ANN, BEN, CLEO);

        assertThat(verify(chain.policy(3, List.of("bob/eve", ANN, BEN, CLEO, DAN)), chain.receipt(), APP))
                .isInstanceOf(Approval.Approved.class);
    }

    @Test
    void whatWasApprovedAsNotesIsNotApprovedAsTheApplication() {
        chain.open("release");
        chain.approve(ANN, BEN, CLEO);

        Approval.NotMet unmet =
                (Approval.NotMet) verify(threeOfFour, chain.receipt(), new RequestSubject(APP.name(), NOTES.sha256()));

        assertThat(unmet.reason())
                .isEqualTo(
                        "\"app.tar.gz\" has the digest sha256:%s, but the request is for sha256:%s",
                        NOTES.sha256().toHex(), APP.sha256().toHex());
    }

    @Test
    void aPolicyIsReadAsItWasWritten() {
        Approver.Key period = new Approver.Key(
                VoterKey.of(PublicKey.of(new byte[1952])), Optional.of(Instant.EPOCH), Optional.of(chain.now()));
        Policy policy = new Policy(
                chain.genesis.chain(),
                List.of(List.of(new Approver(ANN, List.of(period)), new Approver(CLEO, ApprovalChain.key(CLEO)))),
                1,
                2,
                Optional.of(Pin.of(chain.receipt().proven())));

        assertThat(Policy.parse(policy.toJson().toString().getBytes(UTF_8))).isEqualTo(policy);
    }

    @Test
    void anApproverWhoHasLeftIsNoElectorOfNewRequests() {
        Approver left = new Approver(
                BEN, List.of(new Approver.Key(ApprovalChain.key(BEN), Optional.empty(), Optional.of(chain.now()))));
        List<List<Approver>> groups = List.of(threeOfFour.groups().get(0), List.of(left));
        Policy either = new Policy(chain.genesis.chain(), groups, 1, 1, Optional.empty());
        Policy both = new Policy(chain.genesis.chain(), groups, 2, 1, Optional.empty());

        assertThat(either.rules(chain.now(), Optional.empty()).electorate().instances())
                .containsExactly(ANN);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> both.rules(chain.now(), Optional.empty()))
                .withMessage("the policy needs 2 groups, but only 1 still have enough approvers with a valid key");
    }

    @Test
    void aKeyUnderTwoNamesIsRefusedWithBothNames() {
        VoterKey key = ApprovalChain.key(ANN);
        List<List<Approver>> groups = List.of(List.of(new Approver(ANN, key), new Approver(BEN, key)));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Policy(chain.genesis.chain(), groups, 1, 2, Optional.empty()))
                .withMessageStartingWith("approvers alice/ann and bob/ben have the same key, SHA256:");
    }

    private Approval verify(Policy policy, Receipt receipt, RequestSubject subject) {
        return new PolicyVerifier(chain.genesis, policy)
                .verify(receipt, Expectation.approval(chain.topic, List.of(subject), chain.now()));
    }
}
