package io.quorate.client;

import static io.quorate.client.ApprovalChain.BEN;
import static io.quorate.client.ApprovalChain.RELEASE;
import static io.quorate.client.JudgedVote.Verdict.COUNTS;
import static io.quorate.client.JudgedVote.Verdict.WITHDRAWN;

import com.google.protobuf.ByteString;
import io.quorate.client.Approval.Demand;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** One approval, in states that no execution leads to (approvals.md, Well-formed decisions). All validators signed them. */
final class MalformedDecisionVectors {
    private static final ByteString SHORT = ByteString.copyFrom(new byte[31]);

    /** 2^63 as a uint64. */
    private static final long TOO_LARGE = Long.MIN_VALUE;

    private final VectorFiles out;
    private final ApprovalChain chain;

    MalformedDecisionVectors(VectorFiles out) {
        this.out = out;
        this.chain = new ApprovalChain(out);
    }

    void generate() {
        chain.open("release", RELEASE, 1, Optional.empty());
        chain.approve(BEN);
        tolerated();
        decisions();
        rules();
        requests();
        ballots();
    }

    private void tolerated() {
        add("an unknown field", appended(0xf8, 0x07, 0x01)).approved(COUNTS);
        add("a tag of more than 32 bits", appended(0xf8, 0x87, 0x80, 0x80, 0x80, 0x01, 0x01))
                .approved(COUNTS);
        add("100 nested groups", groups(100)).approved(COUNTS);
        add("a field of another wire type", appended(0x4a, 0x01, 0x01)).approved(COUNTS); // pruned, with a length
        add("a field that is repeated", appended(0x48, 0x01, 0x48, 0x00)).approved(COUNTS); // pruned, and then not
        add(
                        "the latest time of a vote",
                        chain.forged()
                                .ballot(BEN, ballot -> ballot.getSignedBuilder().setTime(Long.MAX_VALUE)))
                .approved(COUNTS);
        add("the latest time of a block", chain.forged().at(new BlockTime(Long.MAX_VALUE)))
                .maxAge(Duration.ofSeconds(1))
                .pending(Demand.AGE, COUNTS);
        add("stolen at the time 0", chain.forged().key(BEN, key -> key.setStolenTime(0)))
                .unmet(Demand.SIGNATURES, WITHDRAWN);
        add(
                        "an empty withdrawal",
                        chain.forged()
                                .ballot(BEN, ballot -> ballot.getSignedBuilder().getWithdrawalBuilder()))
                .unmet(Demand.SIGNATURES, WITHDRAWN);
        add("decided without a value", chain.forged().decision(QuorumProto.Decision.Builder::clearCount))
                .unmet(Demand.RESULT, COUNTS);
    }

    private void decisions() {
        malformed("a decision that is cut short", appended(0x0a));
        malformed("101 nested groups", groups(101));
        malformed(
                "a varint of 11 bytes",
                appended(0x78, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x01));
        malformed("a topic that is not UTF-8", appended(0x0a, 0x01, 0xff));
        decision("another topic", decision -> decision.setTopic("alice/other"));
        decision("the hash of another request", decision -> decision.setRequestHash(ByteString.copyFrom(new byte[32])));
        decision("no opener", QuorumProto.Decision.Builder::clearOpener);
        decision("no opening", QuorumProto.Decision.Builder::clearOpened);
        decision("opened at 2^63", decision -> decision.setOpenedTime(TOO_LARGE));
        decision("closed as open", decision -> decision.getClosingBuilder().setStatus(QuorumProto.Status.OPEN));
        decision("an unknown status", decision -> decision.getClosingBuilder().setStatusValue(7));
        decision("2^31 votes", decision -> decision.getCountBuilder().setVotes(Integer.MIN_VALUE));
        decision(
                "more weight than electors",
                decision -> decision.getCountBuilder().setWeight(5));
        decision(
                "a leading value without a tally",
                decision -> decision.getCountBuilder().clearLeading());
        malformed(
                "an elector without a member",
                chain.forged().electors(all -> all.getElectorsBuilder(0).setInstance("ann")));
    }

    private void rules() {
        decision("no rules", QuorumProto.Decision.Builder::clearRules);
        rules("no list of electors", QuorumProto.Decision.Rules.Builder::clearElectorateHash);
        rules("101 electors", rules -> rules.setTotalInstances(101).setTotalWeight(101));
        rules("unequal weights", rules -> rules.setTotalWeight(5));
        rules("weights by stake", rules -> rules.setWeighting(QuorumProto.Weighting.STAKE));
        rules(
                "a plurality",
                rules -> rules.setQuorum(QuorumProto.QuorumKind.PLURALITY).clearGroups());
        rules("a majority with groups", rules -> rules.setQuorum(QuorumProto.QuorumKind.MAJORITY));
        rules("more required groups than groups", rules -> rules.setRequiredGroups(5));
        rules(
                "a secret ballot",
                rules -> rules.getBallotBuilder().setCommitDeadline(1).setDeadline(2));
    }

    private void requests() {
        request("an escape character in the description", request -> request.setDescription("\u001b[2J"));
        request("a script as the link", request -> request.setLink("javascript:alert(1)"));
        request(
                "a line feed in a subject",
                request -> request.getSubjectsBuilder(1).setName("a\nvalue: approve"));
        request("a short digest", request -> request.getSubjectsBuilder(1).setSha256(SHORT));
        request("a subject twice", request -> request.addSubjects(request.getSubjects(0)));
        request("valid until 2^63", request -> request.setValidUntil(TOO_LARGE));
    }

    private void ballots() {
        ballot("a ballot without a signature", QuorumProto.Ballot.Builder::clearSigned);
        ballot("a ballot that was not cast", QuorumProto.Ballot.Builder::clearCounted);
        ballot("a ballot of weight 2", ballot -> ballot.setWeight(2));
        ballot("a voter with a line feed", ballot -> ballot.setInstance(BEN + "\n"));
        ballot("an empty value", QuorumProto.Ballot.Builder::clearValue);
        signed("a comment that changes the direction", signed -> signed.setComment("\u202e"));
        signed("a vote at 2^63", signed -> signed.setTime(TOO_LARGE));
        signed("a short chain id", signed -> signed.setChain(SHORT));
        signed("a signature of no kind", QuorumProto.Ballot.Signed.Builder::clearSignature);
        signed(
                "a signature that is not one",
                signed -> signed.getSignatureBuilder().setSsh(SHORT));
        byte[] ofGit = SshSignature.sign(
                        ApprovalChain.signer(BEN), "git", chain.approval(BEN).toBytes())
                .toBytes();
        signed(
                "a signature of another namespace",
                signed -> signed.getSignatureBuilder().setSsh(ByteString.copyFrom(ofGit)));
        signed(
                "a short post-quantum key",
                signed -> signed.getSignatureBuilder()
                        .getPostQuantumBuilder()
                        .setKey(SHORT)
                        .setSignature(SHORT));
        signed(
                "an unknown cause of a withdrawal",
                signed -> signed.getWithdrawalBuilder().setCauseValue(-1));
        signed(
                "a withdrawal with a line feed",
                signed -> signed.getWithdrawalBuilder().setComment("\n"));
        malformed("stolen at 2^63", chain.forged().key(BEN, key -> key.setStolenTime(TOO_LARGE)));
        malformed("a registered key that is not one", chain.forged().key(BEN, key -> key.setSshKey(SHORT)));
    }

    /** Appends groups of the unknown field 15, each within the one before. */
    private ForgedState groups(int depth) {
        return appended(IntStream.range(0, 2 * depth)
                .map(at -> at < depth ? 0x7b : 0x7c)
                .toArray());
    }

    /** Appends bytes to the value of the decision. */
    private ForgedState appended(int... bytes) {
        ForgedState state = chain.forged();
        return state.bytes(state.entries().get(0), value -> {
            ByteBuffer longer = ByteBuffer.allocate(value.length + bytes.length).put(value);
            IntStream.of(bytes).forEach(next -> longer.put((byte) next));
            return longer.array();
        });
    }

    private void decision(String name, Consumer<QuorumProto.Decision.Builder> edit) {
        malformed(name, chain.forged().decision(edit));
    }

    private void rules(String name, Consumer<QuorumProto.Decision.Rules.Builder> edit) {
        decision(name, decision -> edit.accept(decision.getRulesBuilder()));
    }

    private void request(String name, Consumer<QuorumProto.Request.Builder> edit) {
        malformed(name, chain.forged().request(edit));
    }

    private void ballot(String name, Consumer<QuorumProto.Ballot.Builder> edit) {
        malformed(name, chain.forged().ballot(BEN, edit));
    }

    private void signed(String name, Consumer<QuorumProto.Ballot.Signed.Builder> edit) {
        ballot(name, ballot -> edit.accept(ballot.getSignedBuilder()));
    }

    private void malformed(String name, ForgedState state) {
        add(name, state).unmet(Demand.SIGNED);
    }

    private PolicyCase add(String name, ForgedState state) {
        return new PolicyCase(out, "forged: " + name, chain, state.receipt()).policy(chain.policy(1, List.of(BEN)));
    }
}
