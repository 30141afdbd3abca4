package io.quorate.chain;

import static io.quorate.chain.MemberChain.OK;
import static io.quorate.chain.MemberChain.key;
import static io.quorate.chain.MemberChain.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.window.Absence;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** chain-restart.md, What a restart keeps. */
class RestartedMembersTest {
    private static final ChainId NEW_ID = new ChainId(Sha256.hash(new byte[] {9}));

    private static final VotingPower STAKE = new VotingPower(10);

    private final MemberChain chain = new MemberChain();

    private static Genesis.Member kept(String name) {
        return new Genesis.Member(
                name, key(name + " consensus").publicKey(), key(name + " owner").publicKey(), STAKE);
    }

    /** Member a, with a file of other keys. */
    private static Genesis.Member rekeyed(String owner, String operator) {
        MemberFile file = MemberFiles.create(
                "a",
                List.of(
                        Map.entry(Role.OWNER, key(owner)),
                        Map.entry(Role.OPERATOR, key(operator)),
                        Map.entry(Role.NODE, key("a node")),
                        Map.entry(Role.CONSENSUS, key("a consensus"))),
                List.of());
        return new Genesis.Member(
                "a",
                key("a consensus").publicKey(),
                key("a owner").publicKey(),
                STAKE,
                Optional.of(file.toByteString()));
    }

    @Test
    void membersAndRevocationsStayAndOnlyTheNewValidatorsHaveStake() {
        assertThat(chain.send("a operator", chain.register("a/ci", "ci", ""))).isEqualTo(OK);
        assertThat(chain.ask("b", action -> action.getRevokeKeyBuilder().setAddress(MemberChain.address("b operator"))))
                .isEqualTo(OK);

        chain.restart(kept("a"), kept("b"), MemberFiles.founder(MemberChain.file("e"), STAKE));

        assertThat(chain.validators()).containsExactly("a:10", "b:10", "e:10");
        assertThat(chain.send("ci", write("a/note"))).isEqualTo(OK);
        assertThat(chain.send("e operator", write("e/note"))).isEqualTo(OK);
        assertThat(chain.send("b operator", write("b/note"))).isEqualTo("invalid block: KEY_REVOKED");
        assertThat(chain.send("d operator", write("d/note"))).isEqualTo(OK);
        assertThat(chain.send("d operator", MemberChain.join("d"))).isEqualTo("NOT_A_VALIDATOR");
    }

    @Test
    void openProposalsAndAScheduledUpgradeAreDropped() {
        assertThat(chain.decide(action -> action.getScheduleUpgradeBuilder()
                        .setName("next")
                        .setProtocolVersion(2)
                        .setTime(chain.time.plus(Duration.ofDays(1)).millis())))
                .isEqualTo(OK);
        var expulsion = chain.propose(action -> action.getExpelBuilder().setMember("c"));
        chain.approve(expulsion, "a", "b");

        chain.restart(kept("a"), kept("b"));

        assertThat(new Proposals(chain.state()).ids()).isEmpty();
        assertThat(Configuration.upgrade(chain.state())).isEmpty();
        assertThat(chain.approve(expulsion, "a").getStatus()).isEqualTo(Status.OPEN);
        assertThat(chain.approve(expulsion, "b").getStatus()).isEqualTo(Status.EXECUTED);
    }

    @Test
    void aMemberFileReplacesTheOwnerAndServiceKeysOfItsMember() {
        assertThat(chain.send("a operator", chain.register("a/ci", "ci", ""))).isEqualTo(OK);

        chain.restart(rekeyed("new owner", "new operator"));

        assertThat(chain.member("a").getAccount()).isEqualTo(MemberChain.address("a owner"));
        assertThat(chain.send("a operator", write("a/note"))).isEqualTo("invalid block: KEY_REVOKED");
        assertThat(chain.send("new operator", write("a/note"))).isEqualTo(OK);
        assertThat(chain.send("ci", write("a/note"))).isEqualTo(OK);
        var request = chain.request(
                "a",
                action -> action.setApprove(
                        chain.propose(expel -> expel.getExpelBuilder().setMember("b"))));
        assertThat(chain.send("a node", MemberChain.signed(request, "a owner"))).isNotEqualTo(OK);
        assertThat(chain.send("a node", MemberChain.signed(request, "new owner")))
                .isEqualTo(OK);
        assertThat(chain.member("b").getExpelled()).isTrue();
    }

    @Test
    void aRestartGivesNobodyTheKeyOrTheAccountOfAnotherAndBringsNoExpelledMemberBack() {
        assertThatThrownBy(() -> new MemberChain().restart(rekeyed("new owner", "b operator")))
                .hasMessageContaining("to member b");
        assertThatThrownBy(() -> new MemberChain()
                        .restart(new Genesis.Member(
                                "a",
                                key("a consensus").publicKey(),
                                key("b owner").publicKey(),
                                STAKE)))
                .hasMessageContaining("another account");
        assertThat(chain.decide(action -> action.getExpelBuilder().setMember("d")))
                .isEqualTo(OK);
        assertThatThrownBy(() -> chain.restart(kept("d"))).hasMessageContaining("was expelled");
    }

    @Test
    void aTransactionOfTheOldChainIsNotProvenAbsent() {
        Transaction old = chain.transaction("a operator", MemberChain.write("a/note"));
        chain.block(old);
        chain.restart(NEW_ID, chain.genesis.members(), 7);
        chain.block(old.expiry().plus(Duration.ofMinutes(2)), List.of());

        assertThat(chain.staking().absence(old.id(), old.expiry())).isEqualTo(new Absence.Executed());
    }

    @Test
    void oldEvidencePunishesNobodyAndOldStakeAdmitsNobody() {
        chain.admitting(10, "x");
        Evidence evidence = chain.equivocation("a", chain.epoch, 3);
        chain.restart(NEW_ID, chain.genesis.members().subList(0, 2), 7);

        assertThat(chain.fail("b", new SubmitEvidence(evidence))).isEqualTo("INVALID_EVIDENCE");
        assertThat(chain.fail("d", MemberChain.join("d"))).isEqualTo("NOT_A_VALIDATOR");
        assertThat(chain.fail("x", MemberChain.join("x"))).isEqualTo("NOT_A_VALIDATOR");
        assertThat(chain.endEpoch().total()).isEqualTo(new VotingPower(20));
    }
}
