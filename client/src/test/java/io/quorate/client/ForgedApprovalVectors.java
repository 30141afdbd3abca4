package io.quorate.client;

import static io.quorate.client.ApprovalChain.ALL;
import static io.quorate.client.ApprovalChain.ANN;
import static io.quorate.client.ApprovalChain.APP;
import static io.quorate.client.ApprovalChain.BEN;
import static io.quorate.client.ApprovalChain.CLEO;
import static io.quorate.client.ApprovalChain.DAN;
import static io.quorate.client.ApprovalChain.NOTES;
import static io.quorate.client.ApprovalChain.RELEASE;
import static io.quorate.client.JudgedVote.Verdict.BAD_SIGNATURE;
import static io.quorate.client.JudgedVote.Verdict.COUNTS;
import static io.quorate.client.JudgedVote.Verdict.OTHER_CHAIN;
import static io.quorate.client.JudgedVote.Verdict.UNKNOWN_KEY;
import static io.quorate.modules.statements.Request.APPROVE;
import static io.quorate.modules.statements.Request.REJECT;

import com.google.protobuf.ByteString;
import io.quorate.client.Approval.Demand;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Receipts that were forged with all consensus keys, and with no key of an approver. Each of them is proven. */
final class ForgedApprovalVectors {
    private static final List<String> THREE = List.of(ANN, BEN, CLEO);

    private final VectorFiles out;
    private final ApprovalChain chain;

    ForgedApprovalVectors(VectorFiles out) {
        this.out = out;
        this.chain = new ApprovalChain(out);
    }

    /** @param restarted the genesis of the chain that continues the chain of the approvers */
    void generate(Genesis restarted) {
        chain.open("release");
        inventedBallots();
        movedSignatures();
        chain.approve(ANN, BEN, CLEO);
        changedEntries();
        restarts(restarted);
    }

    private void inventedBallots() {
        add("decided without ballots", chain.forged().decided(APPROVE)).pending(Demand.SIGNATURES);
        add(
                        "signed by a consensus key",
                        withBallots(voter -> VoteSignature.sign(
                                DevelopmentKeys.ALICE.consensus().signer(), chain.approval(voter))))
                .unmet(Demand.SIGNATURES, UNKNOWN_KEY, UNKNOWN_KEY, UNKNOWN_KEY);
        add("the approvers' public keys with invented signatures", withBallots(this::invented))
                .unmet(Demand.SIGNATURES, BAD_SIGNATURE, BAD_SIGNATURE, BAD_SIGNATURE);
        VoteSignature longKey = new VoteSignature.PostQuantum(PublicKey.of(new byte[1952]), Signature.of(new byte[1]));
        add(
                        "a scheme that the chain lacks",
                        chain.forged().decided(APPROVE).add(ANN, chain.ballot(chain.approval(ANN), longKey)))
                .pending(Demand.SIGNATURES, BAD_SIGNATURE);
    }

    private VoteSignature invented(String voter) {
        byte[] bytes = ((VoteSignature.Ssh) ApprovalChain.sign(voter, chain.approval(voter)))
                .signature()
                .toBytes();
        Arrays.fill(bytes, bytes.length - 40, bytes.length - 10, (byte) 0);
        return new VoteSignature.Ssh(SshSignature.decode(bytes));
    }

    /** The approvers have really signed these statements, so the forger finds the signatures in other receipts. */
    private void movedSignatures() {
        ChainId id = chain.genesis.chain();
        String topic = chain.topic;
        Request other = new Request("Release 1.3.0", RELEASE.link(), RELEASE.subjects(), Optional.empty());
        moved("another decision", voter -> VoteStatement.vote(id, "alice/earlier", RELEASE, voter, APPROVE, ""));
        moved("another request", voter -> VoteStatement.vote(id, topic, other, voter, APPROVE, ""));
        moved("a rejection", voter -> VoteStatement.vote(id, topic, RELEASE, voter, REJECT, ""));
        moved("a withdrawal", voter -> VoteStatement.withdrawal(id, topic, RELEASE, voter, ""));
        moved(
                "a vote with a comment",
                voter -> VoteStatement.vote(id, topic, RELEASE, voter, APPROVE, "for tests only"));
        moved("another instance with the same key", voter -> chain.approval(voter + "-staging"));
        moved("another chain", voter -> VoteStatement.vote(new ChainId(Hash.ZERO), topic, RELEASE, voter, APPROVE, ""));

        VoteSignature ofAnn = ApprovalChain.sign(ANN, chain.approval(ANN));
        add("one signature under three names", withBallots(voter -> ofAnn))
                .unmet(Demand.SIGNATURES, COUNTS, BAD_SIGNATURE, BAD_SIGNATURE);
        add("one approver signs for all", withBallots(voter -> ApprovalChain.sign(ANN, chain.approval(voter))))
                .unmet(Demand.SIGNATURES, COUNTS, UNKNOWN_KEY, UNKNOWN_KEY);
        ForgedState repeated = chain.forged().decided(APPROVE);
        THREE.forEach(name -> repeated.add(name, chain.ballot(chain.approval(ANN), ofAnn)));
        add("one ballot three times", repeated).pending(Demand.SIGNATURES, COUNTS, COUNTS, COUNTS);
    }

    private void moved(String source, Function<String, VoteStatement> signed) {
        add("signatures of " + source, withBallots(voter -> ApprovalChain.sign(voter, signed.apply(voter))))
                .unmet(Demand.SIGNATURES, BAD_SIGNATURE, BAD_SIGNATURE, BAD_SIGNATURE);
    }

    private void changedEntries() {
        add("nothing is changed", chain.forged()).approved(COUNTS, COUNTS, COUNTS);
        RequestSubject backDoor = new RequestSubject(APP.name(), NOTES.sha256());
        ByteString digest = ByteString.copyFrom(backDoor.sha256().toBytes());
        add(
                        "a changed subject",
                        chain.forged()
                                .request(
                                        request -> request.getSubjectsBuilder(0).setSha256(digest)))
                .subjects(backDoor)
                .unmet(Demand.SIGNATURES, BAD_SIGNATURE, BAD_SIGNATURE, BAD_SIGNATURE);
        add("a changed description", chain.forged().request(request -> request.setDescription("Release 2")))
                .unmet(Demand.SIGNATURES, BAD_SIGNATURE, BAD_SIGNATURE, BAD_SIGNATURE);
        add("the subjects removed", chain.forged().request(QuorumProto.Request.Builder::clearSubjects))
                .subjects()
                .unmet(Demand.SIGNATURES, BAD_SIGNATURE, BAD_SIGNATURE, BAD_SIGNATURE);
        add("the request removed", chain.forged().decision(QuorumProto.Decision.Builder::clearRequestHash))
                .subjects()
                .unmet(Demand.SIGNED);
        add("marked as pruned", chain.forged().decision(decision -> decision.setPruned(true)))
                .unmet(Demand.SIGNED);
        add("ballots that form a ring", chain.forged().ballot(ANN, ballot -> ballot.setPreviousVoter(CLEO)))
                .refused(Check.PARTS);
    }

    private void restarts(Genesis restarted) {
        Policy three = chain.policy(3, ALL);
        Policy after = new Policy(restarted.chain(), three.groups(), 3, 1, Optional.empty());
        VoteStatement late = VoteStatement.vote(restarted.chain(), chain.topic, RELEASE, DAN, APPROVE, "");
        QuorumProto.Ballot ballot = chain.ballot(late, ApprovalChain.sign(DAN, late));
        new PolicyCase(
                        out,
                        "votes from before and after a restart",
                        chain,
                        chain.forged().add(DAN, ballot).on(restarted).receipt())
                .genesis("restarted")
                .policy(after)
                .approved(COUNTS, COUNTS, COUNTS, COUNTS);
        add("a ballot of another chain", chain.forged().add(DAN, ballot))
                .policy(chain.policy(4, ALL))
                .unmet(Demand.SIGNATURES, COUNTS, COUNTS, COUNTS, OTHER_CHAIN);
    }

    /** The open decision as decided, with ballots that say that three approvers have approved it. */
    private ForgedState withBallots(Function<String, VoteSignature> signature) {
        ForgedState state = chain.forged().decided(APPROVE);
        THREE.forEach(voter -> state.add(voter, chain.ballot(chain.approval(voter), signature.apply(voter))));
        return state;
    }

    private PolicyCase add(String name, ForgedState state) {
        return new PolicyCase(out, "forged: " + name, chain, state.receipt());
    }
}
