package io.quorate.modules.approvals;

import static io.quorate.modules.approvals.PolicyChain.firstVersion;
import static io.quorate.modules.approvals.PolicyChain.person;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Version;
import org.junit.jupiter.api.Test;

/** approvals.md, Versions and Amendments. */
class AmendmentsTest {
    private final PolicyChain chain = new PolicyChain();

    @Test
    void aMemberPublishesOnlyAFirstVersionInItsOwnNamespaceForThisChainAndItsMembers() {
        Version.Builder other = firstVersion().setPolicy("b/releases");
        assertThat(chain.send("a", Call.newBuilder().setPublish(firstVersion())))
                .isEqualTo("POLICY_EXISTS");
        assertThat(chain.send("a", Call.newBuilder().setPublish(other))).isEqualTo("NOT_OWNER");
        assertThat(chain.send("b", Call.newBuilder().setPublish(other.clone().setChain(Formats.bytes(Hash.ZERO)))))
                .isEqualTo("WRONG_CHAIN");
        assertThat(chain.send(
                        "b",
                        Call.newBuilder()
                                .setPublish(
                                        other.clone().setNumber(2).setPrevious(PolicyVersion.hash(chain.current())))))
                .isEqualTo("WRONG_VERSION");
        other.getGroupsBuilder(2).setMember("nobody");
        assertThat(chain.send("b", Call.newBuilder().setPublish(other))).isEqualTo("NO_SUCH_MEMBER");
    }

    @Test
    void nobodyInstallsKeysThatNobodyHolds() {
        Opening amendment = chain.open(newKeysForBobAndCat("rotate"), "ann", "bob", "cat");
        assertThat(chain.status(amendment)).isEqualTo(Status.WAITING);

        chain.approve(amendment, "bob3");
        assertThat(chain.status(amendment)).isEqualTo(Status.IN_EFFECT);
        assertThat(chain.current()).isEqualTo(amendment.getNextVersion());
    }

    @Test
    void keysThatOnlyTheNewVersionListsNeitherCountNorUndoVotesUnderTheOldOne() {
        Opening amendment = chain.open(newKeysForBobAndCat("take over").setSigner("ann"), "ann", "bob3", "cat3");
        assertThat(chain.status(amendment)).isEqualTo(Status.WAITING);

        chain.vote("bob", REJECT, amendment);
        chain.vote("cat", REJECT, amendment);
        chain.approve(amendment, "bob3", "cat3");
        assertThat(chain.status(amendment)).isEqualTo(Status.REJECTED);
    }

    @Test
    void theFirstAmendmentTakesEffectForGoodAndSupersedesTheOthers() {
        Opening rival = chain.open(newKeysForBobAndCat("rival"), "ann", "bob");
        Opening first = chain.open(chain.amendment("first", next -> {}), "ann", "bob");

        assertThat(chain.vote("bob3", APPROVE, rival)).isEqualTo("ATTEMPT_CLOSED");
        assertThat(chain.vote("ann", WITHDRAW, first)).isEqualTo("ATTEMPT_CLOSED");
        chain.reportStolen("b", "bob");
        assertThat(chain.status(rival)).isEqualTo(Status.SUPERSEDED);
        assertThat(chain.status(first)).isEqualTo(Status.IN_EFFECT);
    }

    @Test
    void aStolenKeyStaysRevokedInLaterVersionsAndCannotMoveItselfToAnotherMember() {
        chain.reportStolen("b", "bob");
        chain.open(chain.amendment("next", next -> {}), "ann", "cat");
        assertThat(chain.vote("bob", APPROVE, chain.open(chain.request("release", "app"))))
                .isEqualTo("SIGNER_REVOKED");
        assertThat(chain.vote(
                        "bob",
                        APPROVE,
                        chain.open(chain.amendment(
                                "move", next -> next.getGroupsBuilder(1).setMember("d")))))
                .isEqualTo("SIGNER_REVOKED");
    }

    @Test
    void aPersonWhoIsNoRequesterOpensAmendmentsButCannotOccupyTheNameOfARequest() {
        assertThat(chain.tryOpen(chain.request("release", "app").setSigner("bob")))
                .isEqualTo("KEY_NOT_LISTED");
        chain.open(chain.amendment("release", next -> {}).setSigner("bob"));
        assertThat(chain.status(chain.open(chain.request("release", "app"), "ann", "cat")))
                .isEqualTo(Status.APPROVED);
    }

    private Opening.Builder newKeysForBobAndCat(String name) {
        return chain.amendment(name, next -> {
            next.getGroupsBuilder(1).setPeople(0, person("bob", "bob3"));
            next.getGroupsBuilder(2).setPeople(0, person("cat", "cat3"));
        });
    }

    @Test
    void aRevokedKeyThatMovesToAnotherMemberStaysRevoked() {
        Opening move = chain.open(
                chain.amendment("move", next -> next.getGroupsBuilder(1).setMember("d")));
        chain.reportStolen("b", "bob");
        chain.approve(move, "ann", "cat");

        Opening request = chain.open(chain.request("release", "app"));

        assertThat(chain.vote("bob", Choice.APPROVE, request)).isEqualTo("SIGNER_REVOKED");
        assertThat(chain.vote("bob2", Choice.APPROVE, request)).isEqualTo(PolicyChain.OK);
    }
}
