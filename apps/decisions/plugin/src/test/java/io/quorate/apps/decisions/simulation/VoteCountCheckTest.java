package io.quorate.apps.decisions.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Invalid voting results of the ledger are found by checking its operations and results from outside. */
class VoteCountCheckTest {
    private static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {7}));
    private static final Hash ROOT = MerkleTree.root(List.of());
    private static final Bytes NONCE = Bytes.of(new byte[Commitment.NONCE_BYTES]);

    private final SimulatedScheme scheme = new SimulatedScheme(1);
    private final Signer ann = scheme.named("ann");
    private final Signer ben = scheme.named("ben");
    private final VoteCountCheck voteCountCheck = new VoteCountCheck(CHAIN);
    private long salt;

    private void done(Signer sender, Operation operation, Result result) {
        Transaction.Draft draft = new Transaction.Draft(
                CHAIN,
                sender.publicKey(),
                new Transaction.Salt(0, salt++),
                new BlockTime(1_000),
                List.of(operation.encode()));
        Transaction transaction = draft.signed(sender.sign(draft.signingBytes()));
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                CHAIN,
                Epoch.ZERO.next(),
                Height.ZERO.next(),
                new BlockId(ROOT),
                new ValidatorIndex(0),
                new BlockTime(1),
                1,
                1,
                transaction.size(),
                ROOT,
                ROOT,
                ROOT,
                ROOT,
                ROOT);
        voteCountCheck.add(
                Block.of(header, List.of(transaction)),
                List.of(new TransactionResult.Ok(transaction.id(), List.of(result.encode()))));
    }

    private static Operation cast(String instance, String value) {
        return QuorumCalls.vote(instance, "tea", value, Optional.empty());
    }

    private static Result voted(int count, Optional<String> decided) {
        QuorumProto.Result.Voted.Builder voted = QuorumProto.Result.Voted.newBuilder()
                .setDecision("tea")
                .setVoteCount(count)
                .setQuorum(2);
        decided.ifPresent(value -> voted.setStatus(QuorumProto.Status.DECIDED).setResult(value));
        return Result.of(
                QuorumModule.NAME,
                QuorumProto.Result.newBuilder().setVoted(voted).build());
    }

    private static Result opened() {
        QuorumProto.Result.Builder result = QuorumProto.Result.newBuilder();
        result.getOpenedBuilder().setDecision("tea").setTotalInstances(2).setQuorum(2);
        return Result.of(QuorumModule.NAME, result.build());
    }

    private static Result committed(int count) {
        QuorumProto.Result.Builder result = QuorumProto.Result.newBuilder();
        result.getCommittedBuilder().setDecision("tea").setCommitCount(count);
        return Result.of(QuorumModule.NAME, result.build());
    }

    @BeforeEach
    void register() {
        Signer operator = scheme.named("operator");
        Result empty = Result.of(Members.MODULE, Empty.getDefaultInstance());
        done(operator, KeyPossession.registerInstance("acme/a", ann, operator.publicKey(), List.of()), empty);
        done(operator, KeyPossession.registerInstance("acme/b", ben, operator.publicKey(), List.of()), empty);
    }

    @Test
    void oneVotePerInstanceIsAllowed() {
        assertThatCode(() -> {
                    done(ann, cast("acme/a", "yes"), voted(1, Optional.empty()));
                    done(ben, cast("acme/b", "yes"), voted(2, Optional.of("yes")));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void aSecondVoteOfAnInstanceIsFound() {
        done(ann, cast("acme/a", "yes"), voted(1, Optional.empty()));
        assertThatThrownBy(() -> done(ann, cast("acme/a", "no"), voted(2, Optional.empty())))
                .hasMessageContaining("votes twice");
    }

    @Test
    void aVoteForSomebodyElseIsFound() {
        assertThatThrownBy(() -> done(ben, cast("acme/a", "yes"), voted(1, Optional.empty())))
                .hasMessageContaining("somebody else acts");
    }

    @Test
    void aVoteOnAClosedDecisionIsFound() {
        done(ann, cast("acme/a", "yes"), voted(1, Optional.of("yes")));
        assertThatThrownBy(() -> done(ben, cast("acme/b", "no"), voted(2, Optional.of("no"))))
                .hasMessageContaining("counted after the decision");
    }

    @Test
    void aResultThatNobodyVotedForIsFound() {
        assertThatThrownBy(() -> done(ann, cast("acme/a", "yes"), voted(1, Optional.of("no"))))
                .hasMessageContaining("that nobody voted for");
    }

    @Test
    void aDecisionThatOpensTwiceIsFound() {
        DecisionRules rules = DecisionRules.ofFirst(2);
        done(ann, QuorumCalls.open("tea", rules), opened());
        assertThatThrownBy(() -> done(ben, QuorumCalls.open("tea", rules), opened()))
                .hasMessageContaining("opens twice");
    }

    @Test
    void aRevealThatDiffersFromItsCommitmentIsFound() {
        Hash commitment = Commitment.of(CHAIN, "tea", "acme/a", "yes", NONCE);
        done(ann, QuorumCalls.commit("acme/a", "tea", commitment), committed(1));
        assertThatThrownBy(
                        () -> done(ann, QuorumCalls.reveal("acme/a", "tea", "no", NONCE), voted(1, Optional.empty())))
                .hasMessageContaining("does not match its commitment");
        assertThatThrownBy(() -> done(ann, QuorumCalls.commit("acme/a", "tea", commitment), committed(2)))
                .hasMessageContaining("commits twice");
    }
}
