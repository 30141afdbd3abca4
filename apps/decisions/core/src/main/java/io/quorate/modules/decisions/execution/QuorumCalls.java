package io.quorate.modules.decisions.execution;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.proto.QuorumProto.Call;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;

/**
 * Builds and checks the calls of the module "quorum". Each method throws {@link IllegalArgumentException} if the call
 * is malformed.
 */
public final class QuorumCalls {
    /** Maximum length of an instance id, with its member and the slash. */
    public static final int MAX_INSTANCE_ID_CHARACTERS = 2 * Identifiers.MAX_LENGTH + 1;

    /** Maximum length of a topic, in Unicode characters. */
    public static final int MAX_TOPIC_CHARACTERS = 128;

    /** Maximum length of a vote's value, in bytes of UTF-8. */
    public static final int MAX_VOTE_BYTES = 4096;

    private QuorumCalls() {}

    /**
     * Casts the vote of an instance in an open ballot.
     *
     * @param totalInstances size of the electorate. If absent, the vote accepts the decision's size, or opens a new
     *     decision with the default size. The range is checked at execution
     */
    public static Operation vote(String instanceId, String decision, String value, Optional<Integer> totalInstances) {
        QuorumProto.Vote.Builder vote = QuorumProto.Vote.newBuilder()
                .setInstanceId(instanceId)
                .setDecision(decision)
                .setValue(value);
        totalInstances.ifPresent(vote::setTotalInstances);
        return operation(Call.newBuilder().setVote(vote));
    }

    /**
     * Opens a decision with explicit rules.
     *
     * @param decision the topic, which must not have a decision yet
     */
    public static Operation open(String decision, DecisionRules rules) {
        return operation(Call.newBuilder().setOpen(rules.toProto(decision)));
    }

    /**
     * Commits an instance to a vote in a secret ballot without revealing it.
     *
     * @param commitment the result of {@link Commitment#of} for the vote and a nonce
     */
    public static Operation commit(String instanceId, String decision, Hash commitment) {
        return operation(Call.newBuilder()
                .setCommit(QuorumProto.Commit.newBuilder()
                        .setInstanceId(instanceId)
                        .setDecision(decision)
                        .setCommitment(ByteString.copyFrom(commitment.toBytes()))));
    }

    /**
     * Reveals the vote that an instance committed to.
     *
     * @param nonce the nonce of the commitment
     */
    public static Operation reveal(String instanceId, String decision, String value, Bytes nonce) {
        return operation(Call.newBuilder()
                .setReveal(QuorumProto.Reveal.newBuilder()
                        .setInstanceId(instanceId)
                        .setDecision(decision)
                        .setValue(value)
                        .setNonce(ByteString.copyFrom(nonce.toBytes()))));
    }

    /**
     * Drops the votes of a decision after the retention time and keeps its result. Only the opener's member may send
     * it.
     */
    public static Operation prune(String decision) {
        return operation(
                Call.newBuilder().setPrune(QuorumProto.Prune.newBuilder().setDecision(decision)));
    }

    private static Operation operation(Call.Builder builder) {
        Call call = builder.build();
        check(call);
        return Operation.of(QuorumModule.NAME, call);
    }

    /** Checks the format of a call, which needs no state. */
    public static void check(Call call) {
        switch (call.getKindCase()) {
            case VOTE -> check(call.getVote());
            case OPEN -> check(call.getOpen());
            case COMMIT -> check(call.getCommit());
            case REVEAL -> check(call.getReveal());
            case PRUNE -> Texts.topic(call.getPrune().getDecision());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        }
    }

    private static void check(QuorumProto.Open open) {
        DecisionRules rules = DecisionRules.of(open);
        Texts.topic(open.getDecision());
        rules.electorate().instances().forEach(Texts::instanceId);
    }

    private static void check(QuorumProto.Vote vote) {
        Texts.instanceId(vote.getInstanceId());
        Texts.topic(vote.getDecision());
        Texts.voteValue(vote.getValue());
    }

    private static void check(QuorumProto.Commit commit) {
        Texts.instanceId(commit.getInstanceId());
        Texts.topic(commit.getDecision());
        var _ = Hash.of(commit.getCommitment().toByteArray());
    }

    private static void check(QuorumProto.Reveal reveal) {
        Texts.instanceId(reveal.getInstanceId());
        Texts.topic(reveal.getDecision());
        Texts.voteValue(reveal.getValue());
        Commitment.requireNonce(Bytes.of(reveal.getNonce().toByteArray()));
    }
}
