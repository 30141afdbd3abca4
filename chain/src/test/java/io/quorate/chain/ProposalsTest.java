package io.quorate.chain;

import static io.quorate.chain.MemberChain.OK;
import static io.quorate.chain.MemberChain.address;
import static io.quorate.chain.MemberChain.signed;
import static io.quorate.chain.MemberChain.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Int64Value;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How proposals are approved, and what their actions do. */
class ProposalsTest {
    private final MemberChain chain = new MemberChain();

    private static Consumer<Action.Builder> expel(String member) {
        return action -> action.getExpelBuilder().setMember(member);
    }

    private static Consumer<Action.Builder> stake(String member, long stake) {
        return action -> action.getSetStakeBuilder().setMember(member).setStake(stake);
    }

    private static Consumer<Action.Builder> admit(MemberFile file, long stake) {
        return action -> action.getAdmitBuilder().setFile(file).setStake(stake);
    }

    private String approval(String member, Proposal proposal) {
        return chain.ask(member, action -> action.setApprove(proposal));
    }

    private String withdrawal(String member, Proposal proposal) {
        return chain.ask(
                member, action -> action.getWithdrawBuilder().setProposal(Proposals.bytes(Proposals.id(proposal))));
    }

    @Test
    void theApprovalThatCompletesAQuorumExecutesAProposalOnce() {
        Proposal proposal = chain.propose(admit(MemberChain.file("e"), 7));

        assertThat(chain.approve(proposal, "a", "b").getStatus()).isEqualTo(Status.OPEN);
        assertThat(approval("b", proposal)).isEqualTo("ALREADY_APPROVED");
        assertThat(chain.send("e operator", write("e/x"))).isEqualTo("invalid block: UNKNOWN_SENDER");
        assertThat(chain.approve(proposal, "c").getStatus()).isEqualTo(Status.EXECUTED);
        assertThat(approval("d", proposal)).isEqualTo("PROPOSAL_CLOSED");

        assertThat(chain.send("e operator", write("e/x"))).isEqualTo(OK);
        chain.endEpoch();
        assertThat(chain.validators()).as("before it says that it is ready").hasSize(4);
        chain.send("e operator", MemberChain.join("e"));
        chain.endEpoch();
        assertThat(chain.validators()).endsWith("e:7");
    }

    @Test
    void aMemberWithoutStakeNeitherJoinsNorCounts() {
        chain.decide(admit(MemberChain.file("e"), 0));

        assertThat(chain.send("e operator", MemberChain.join("e"))).isEqualTo("NOT_A_VALIDATOR");
        assertThat(chain.approve(chain.propose(expel("d")), "e").getApprovedPower())
                .isZero();
    }

    @Test
    void aMemberFileThatItsKeysDidNotSignOpensNoProposal() {
        MemberFile renamed = MemberChain.file("e").toBuilder().setName("f").build();

        assertThat(approval("a", chain.propose(admit(renamed, 1)))).isEqualTo("INVALID_PROOF");
    }

    @Test
    void nobodyBlocksAProposalByUsingItsSaltFirst() {
        Proposal honest = chain.propose(expel("d"));
        chain.approve(
                chain.propose(expel("a")).toBuilder()
                        .setSalt(honest.getSalt())
                        .setExpiry(honest.getExpiry())
                        .build(),
                "d");
        chain.approve(honest, "d");
        withdrawal("d", honest);

        assertThat(chain.approve(honest, "a", "b", "c").getStatus()).isEqualTo(Status.EXECUTED);
    }

    @Test
    void aProposalWhoseLastActionFailsChangesNothingAndIsClosed() {
        Proposal proposal = chain.propose(expel("d"), stake("nobody", 1));

        assertThat(chain.approve(proposal, "a", "b", "c").getStatus()).isEqualTo(Status.FAILED);

        GovernanceProto.Failure failure = new Proposals(chain.state())
                .find(Proposals.id(proposal))
                .orElseThrow()
                .getFailure();
        assertThat(failure.getAction()).isEqualTo(1);
        assertThat(Proposals.message(failure)).isEqualTo("the chain has no member nobody");
        assertThat(chain.send("d operator", write("d/x"))).isEqualTo(OK);
        assertThat(chain.events).extracting(Event::name).doesNotContain("members.expelled");
        assertThat(approval("d", proposal)).isEqualTo("PROPOSAL_CLOSED");
    }

    @Test
    void aWithdrawnApprovalDoesNotCount() {
        Proposal proposal = chain.propose(expel("d"));
        chain.approve(proposal, "a", "b");

        assertThat(withdrawal("c", proposal)).isEqualTo("NOT_APPROVED");
        assertThat(withdrawal("b", proposal)).isEqualTo(OK);

        assertThat(chain.approve(proposal, "c").getApprovedPower()).isEqualTo(20);
    }

    @Test
    void theApprovalsOfAnExpelledMemberAndOfAReplacedOwnerKeyDoNotCount() {
        Proposal proposal = chain.propose(stake("a", 99));
        chain.approve(proposal, "c", "d");

        chain.decide(
                expel("d"),
                action -> action.getReplaceOwnerBuilder()
                        .setMember("c")
                        .getOwnerBuilder()
                        .setKey(chain.newKey("c", "heir", Role.OWNER)));

        GovernanceProto.Tally tally = chain.approve(proposal, "a", "b");
        assertThat(List.of(tally.getApprovedPower(), tally.getQuorum())).containsExactly(20L, 27L);
        chain.send("a node", signed(chain.request("c", action -> action.setApprove(proposal)), "heir"));
        assertThat(new Proposals(chain.state())
                        .find(Proposals.id(proposal))
                        .orElseThrow()
                        .getStatus())
                .isEqualTo(Status.EXECUTED);
    }

    @Test
    void ownerRecoverySucceedsEvenIfAThiefInstallsTheNewKeyFirst() {
        GovernanceProto.NewKey heir = chain.newKey("d", "heir", Role.OWNER);
        Proposal recovery = chain.propose(action -> action.getReplaceOwnerBuilder()
                .setMember("d")
                .getOwnerBuilder()
                .setKey(heir)
                .setRevokeOtherKeys(true));
        chain.approve(recovery, "a", "b");
        chain.send("d operator", chain.register("d/thief", "thief"));
        assertThat(chain.ask("d", action -> action.getReplaceOwnerBuilder().setKey(heir)))
                .isEqualTo(OK);

        assertThat(chain.approve(recovery, "c").getStatus()).isEqualTo(Status.EXECUTED);

        assertThat(chain.send("thief")).isEqualTo("invalid block: KEY_REVOKED");
        assertThat(new Members(chain.state()).keysOf(chain.member("d")))
                .map(key -> Members.bytes(key.address()))
                .containsExactly(address("heir"));
        assertThat(List.of(chain.member("d").getServiceKeys(), chain.member("d").getInstanceKeys()))
                .as("what the thief has used up")
                .allMatch(count -> count.getAdded() == 0);
    }

    @Test
    void aJailedApproverDoesNotCountUnlessItIsTheLastValidator() {
        chain.send("a node", chain.evidenceOperation("d", chain.epoch));
        assertThat(chain.approve(chain.propose(expel("c")), "d").getApprovedPower())
                .isZero();

        MemberChain alone = MemberChain.of(10);
        alone.send("a node", alone.evidenceOperation("a", alone.epoch));
        alone.endEpoch();
        assertThat(alone.approve(alone.propose(admit(MemberChain.file("b"), 5)), "a")
                        .getStatus())
                .isEqualTo(Status.EXECUTED);
    }

    @Test
    void expelledMemberLosesItsKeysAtOnceLeavesTheSetAtEpochEndAndStaysSlashable() {
        chain.send("d operator", write("d/x"));
        chain.decide(expel("d"));

        assertThat(chain.send("d operator")).isEqualTo("invalid block: KEY_REVOKED");
        assertThat(approval("d", chain.propose(expel("a")))).isEqualTo("EXPELLED");
        chain.endEpoch();
        assertThat(chain.validators()).containsExactly("a:10", "b:10", "c:10");
        assertThat(chain.note("d/x")).isNotEmpty();
        assertThat(chain.send("a node", chain.evidenceOperation("d", new Epoch(1))))
                .isEqualTo(OK);
        assertThat(MemberStake.account(
                        chain.state(), new Members(chain.state()).find("d").orElseThrow()))
                .as("a later penalty does not turn an expelled validator into a tombstoned one")
                .map(ValidatorAccount::status)
                .contains(ValidatorStatus.EXPELLED);
        assertThat(chain.approve(chain.propose(admit(MemberChain.file("d"), 10)), "a", "b")
                        .getStatus())
                .as("its name is not reused")
                .isEqualTo(Status.FAILED);
    }

    @Test
    void expellingTheLastValidatorFails() {
        assertThat(chain.decide(expel("a"), expel("b"), expel("c"), expel("d"))).isEqualTo("LAST_VALIDATOR");
    }

    @Test
    void anExpiredProposalIsDeletedAndCannotBeApproved() {
        Proposal proposal = chain.propose(expel("d"));
        chain.approve(proposal, "a", "b");
        chain.time = chain.time.plus(Proposals.DEFAULT_LIFETIME);

        assertThat(approval("c", proposal)).isEqualTo("PROPOSAL_EXPIRED");
        chain.endEpoch();
        assertThat(new Proposals(chain.state()).ids()).isEmpty();
    }

    @Test
    void aMemberWithTooManyOpenProposalsHindersOnlyItself() {
        for (int open = 0; open < Proposals.MAX_OPEN_PER_MEMBER; open++) {
            chain.approve(chain.propose(expel("a")), "d");
        }
        assertThat(approval("d", chain.propose(expel("a")))).isEqualTo("TOO_MANY_PROPOSALS");
        assertThat(chain.decide(stake("d", 1))).isEqualTo(OK);

        chain.time = chain.time.plus(Proposals.DEFAULT_LIFETIME);
        chain.approve(chain.propose(expel("a")), "d");
        assertThat(new Proposals(chain.state()).ids()).hasSize(2);
    }

    @Test
    void theLargestAdmissionFitsIntoATransaction() {
        List<Consumer<Action.Builder>> admissions = IntStream.range(0, Proposals.MAX_KEYS / 4)
                .mapToObj(number -> admit(MemberChain.file("new-" + number), 1))
                .toList();
        Proposal.Builder proposal = chain.propose().toBuilder();
        admissions.forEach(action -> action.accept(proposal.addActionsBuilder()));

        assertThat(chain.approve(proposal.build(), "a", "b", "c").getStatus()).isEqualTo(Status.EXECUTED);
    }

    @Test
    void parametersAndSettingsChangeWithTheNextEpoch() {
        chain.decide(action ->
                action.getSetParametersBuilder().getParametersBuilder().setBlockIntervalMillis(500));
        chain.decide(action -> action.getSetParametersBuilder()
                .addSettingsBuilder()
                .setModule("notes")
                .setSettings(Int64Value.of(3).toByteString()));
        chain.send("b operator", write("b/before"));
        assertThat(chain.chain.parameters(chain.state())).contains(chain.genesis.parameters());

        chain.endEpoch();
        chain.send("b operator", write("b/after"));

        assertThat(chain.chain.parameters(chain.state()).orElseThrow().blockInterval())
                .hasMillis(500);
        assertThat(chain.chain.parameters(chain.state()).orElseThrow().delta()).isEqualTo(chain.genesis.delta());
        assertThat(List.of(chain.note("b/before"), chain.note("b/after")))
                .containsExactly("v1 setting 0", "v1 setting 3");
    }

    @Test
    void valuesOutsideTheirRangesAreRefused() {
        Stream.<Consumer<GovernanceProto.Parameters.Builder>>of(
                        parameters -> parameters.setEpochDurationMillis(86_400_001),
                        parameters -> parameters.setDeltaMillis(0),
                        parameters -> parameters.setBlockIntervalMillis(-1),
                        parameters -> parameters.setMaxBlockBytes(Transaction.MAX_BYTES),
                        parameters -> parameters.setMaxBlockTransactions(0),
                        parameters -> parameters.setMaxBlockOperations(Transaction.MAX_OPERATIONS - 1),
                        parameters -> parameters.setEquivocationPenalty(10_001))
                .map(change -> chain.propose(
                        action -> change.accept(action.getSetParametersBuilder().getParametersBuilder())))
                .forEach(proposal ->
                        assertThat(approval("a", proposal)).as("%s", proposal).isEqualTo("OUT_OF_RANGE"));
        assertThat(chain.decide(action -> action.getSetParametersBuilder()
                        .addSettingsBuilder()
                        .setModule("notes")
                        .setSettings(Int64Value.of(-1).toByteString())))
                .isEqualTo("INVALID_SETTINGS");
    }

    @Test
    void evidenceIsJudgedByTheParametersOfItsOwnEpoch() {
        chain.decide(action -> action.getSetParametersBuilder()
                .getParametersBuilder()
                .setMaxBlockTransactions(10)
                .setInvalidProposalPenalty(10_000));
        chain.endEpoch();

        assertThat(chain.send("a node", new SubmitEvidence(chain.invalidProposal("b", new Epoch(1), 7, 11))))
                .isEqualTo("INVALID_EVIDENCE");
        assertThat(chain.send("a node", chain.evidenceOperation("c", new Epoch(1))))
                .isEqualTo(OK);
        assertThat(chain.send("a node", new SubmitEvidence(chain.invalidProposal("d", new Epoch(2), 7, 11))))
                .isEqualTo(OK);

        assertThat(Stream.of("b", "c", "d"))
                .map(name -> ValidatorAccount.get(chain.state(), Members.key(address(name + " owner")))
                        .stake()
                        .units())
                .containsExactly(10L, 9L, 0L);
    }
}
