package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.limits.TestClocks;
import io.quorate.node.config.Chains;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.Slice;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.scheduling.VerificationQueues;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts the signature checks that an attacker can put ahead of an honest message, and the memory that it can take. The
 * test is the only worker of the queues. The attacker floods them from many node keys, and the honest message arrives
 * last.
 */
class VerifierFairnessTest {
    private static final Genesis GENESIS = Chains.load("local4");
    private static final ValidatorIndex HONEST = new ValidatorIndex(1);
    private static final ValidatorIndex BYZANTINE = new ValidatorIndex(3);
    private static final PeerId HONEST_NODE = new PeerId("honest");
    private static final Signature ANY = Signature.of(new byte[64]);
    private static final Signature MARKED =
            Signature.of(ByteBuffer.allocate(64).put((byte) 1).array());
    private static final BlockTime NOW = new BlockTime(1_000);

    /** With transactions, this is more than the queues hold. */
    private static final int FLOOD_MESSAGES = 500;

    private static final int FLOOD_TRANSACTIONS = 450;
    private static final int HONEST_SIGNATURES = 60;

    private static final Duration CHECK = Duration.ofNanos(100_000);
    private static final int CHECKS_PER_SLICE = (int) (Slice.NANOS / CHECK.toNanos());

    private final TestClocks time = new TestClocks();
    private final LimitTree limits = new LimitTree(time.clocks());
    private final Inbox inbox = new Inbox(limits);
    private ResourceScope attacker = ResourceScope.validatorOf("byzantine");
    private EpochSets sets = EpochSets.of(new Epoch(1), GENESIS.validators());
    private int checks;
    private int honestChecks;
    private final SignatureScheme scheme = new StubScheme(signature -> {
        time.pass(CHECK);
        checks++;
        honestChecks += signature.equals(MARKED) ? 1 : 0;
        return true;
    });
    private final CertifiedSubjects known =
            new CertifiedSubjects(() -> new ReplicaPosition(sets, Round.of(1, 1), List.of(HONEST, BYZANTINE), NOW));
    private final VerificationQueues queues = new VerificationQueues(
            new Ingress(Verifier.of(GENESIS, scheme, scheme), key -> false, known, TransactionCheck.NONE),
            inbox,
            new PeerLimits(
                    limits,
                    peer -> (peer.equals(HONEST_NODE) ? ResourceScope.validatorOf("honest") : attacker)
                            .connection(peer.toString())),
            () -> true,
            transaction -> 0);

    @ParameterizedTest
    @CsvSource({
        "distant proposals, CONSENSUS",
        "proposals of its own view, CONSENSUS",
        "certificates, CONSENSUS",
        "evidence, CONSENSUS",
        "votes, CONSENSUS",
        "history, CONSENSUS",
        "blocks, BLOCKS",
        "valid transactions, TRANSACTIONS"
    })
    void aValidatorsFloodDelaysAnHonestMessageByItsOwnCostAndOneSlice(String kind, VerificationQueues.Lane lane) {
        flood(kind);

        assertThat(checksBeside(lane)).isLessThanOrEqualTo(HONEST_SIGNATURES + CHECKS_PER_SLICE);
    }

    @ParameterizedTest
    @CsvSource({"proposals of its own view, CONSENSUS, 16", "blocks, BLOCKS, 40", "valid transactions, TRANSACTIONS, 16"
    })
    void thePublicTakesBoundedMemoryAndNoMoreTurnsThanTheMembers(
            String kind, VerificationQueues.Lane lane, long mebibytes) {
        attacker = ResourceScope.publicHost("network", "host");
        flood(kind);

        assertThat(limits.unverifiedBytes()).isBetween(1L, mebibytes << 20);
        assertThat(checksBeside(lane)).isLessThanOrEqualTo(HONEST_SIGNATURES + CHECKS_PER_SLICE);
    }

    @Test
    void aProposalDoesNotWaitForALongOneThatItsLeaderHasRelayed() {
        queues.receive(HONEST_NODE, proposal(block(transactions(FLOOD_TRANSACTIONS, ANY)), 2, BYZANTINE, ANY))
                .run();

        assertThat(checksBeside(VerificationQueues.Lane.CONSENSUS))
                .isLessThanOrEqualTo(HONEST_SIGNATURES + CHECKS_PER_SLICE);
    }

    @Test
    void verifiedMessagesCountAgainstTheSameMemoryUntilTheReplicaTakesThem() {
        for (int i = 0; i < 3; i++) {
            flood("blocks");
            while (runSlice(VerificationQueues.Lane.BLOCKS)) {}
        }
        assertThat(limits.unverifiedBytes()).isBetween(30L << 20, 40L << 20);

        while (!inbox.isEmpty()) {
            Inboxes.step(inbox);
        }
        assertThat(limits.unverifiedBytes()).isZero();
    }

    @Test
    void aMemberThatFloodsTheNextEpochFromManyKeysLosesOnlyItsOwnMessages() {
        VoteSubject early = VoteSubject.nullify(Round.of(2, 1));
        queues.receive(HONEST_NODE, new Message.VoteMessage(new Vote(early, HONEST, MARKED)))
                .run();
        for (int i = 0; i < 20_000; i++) {
            queues.receive(new PeerId("node key " + i % 100), new Message.VoteMessage(new Vote(early, BYZANTINE, ANY)))
                    .run();
            runSlice(VerificationQueues.Lane.CONSENSUS);
        }
        assertThat(limits.unverifiedBytes()).isEqualTo(24 << 20);

        sets = sets.with(new Epoch(2), GENESIS.validators(), GENESIS.limits());
        queues.onEpoch();
        runSlice(VerificationQueues.Lane.CONSENSUS);
        runSlice(VerificationQueues.Lane.CONSENSUS);
        assertThat(honestChecks).isEqualTo(1);
    }

    private void flood(String kind) {
        Block block = block(transactions(FLOOD_TRANSACTIONS, ANY));
        for (int i = 0; i < FLOOD_MESSAGES; i++) {
            queues.receive(new PeerId("node key " + i), flood(kind, i, block)).run();
        }
    }

    /** Returns the other checks until an honest message is verified, with the slice that is running when it arrives. */
    private int checksBeside(VerificationQueues.Lane lane) {
        checks = 0;
        runSlice(lane);
        Message honest = switch (lane) {
            case CONSENSUS -> proposal(block(transactions(HONEST_SIGNATURES - 1, MARKED)), 1, HONEST, MARKED);
            case BLOCKS ->
                new Message.BlockResponse(block(transactions(HONEST_SIGNATURES, MARKED)), Optional.empty(), true);
            case TRANSACTIONS -> new Message.TransactionsMessage(transactions(HONEST_SIGNATURES, MARKED));
        };
        queues.receive(HONEST_NODE, honest).run();
        while (honestChecks < HONEST_SIGNATURES) {
            assertThat(runSlice(lane)).as("the honest message is still queued").isTrue();
        }
        return checks - honestChecks;
    }

    private boolean runSlice(VerificationQueues.Lane lane) {
        Optional<Scheduler.Task<Slice>> next = queues.queue(lane).poll();
        next.ifPresent(task -> {
            long begin = limits.nanos();
            Runnable then = task.work().run();
            queues.queue(lane).charge(task.scope(), limits.nanos() - begin);
            then.run();
        });
        return next.isPresent();
    }

    private static Message flood(String kind, int number, Block block) {
        Round round = Round.of(1, 1 + number);
        Vote vote = new Vote(VoteSubject.nullify(round), BYZANTINE, ANY);
        return switch (kind) {
            case "distant proposals" -> proposal(block, 1_000_000_000L + number, BYZANTINE, ANY);
            case "proposals of its own view" -> proposal(block, 2, BYZANTINE, ANY);
            case "certificates" ->
                new Message.CertificateMessage(new Certificate(
                        vote.subject(),
                        Signers.none(4).with(new ValidatorIndex(0)).with(HONEST).with(BYZANTINE),
                        List.of(ANY, ANY, ANY)));
            case "evidence" ->
                new Message.EvidenceMessage(Evidence.of(
                                vote, new Vote(VoteSubject.finalize(round, View.ZERO, block.id()), BYZANTINE, ANY))
                        .orElseThrow());
            case "votes" -> new Message.VoteMessage(vote);
            case "valid transactions" -> new Message.TransactionsMessage(block.transactions());
            case "blocks" -> new Message.BlockResponse(block, Optional.empty(), true);
            case "history" ->
                new Message.HistoryResponse(
                        new HistoryAnswer(
                                new HistoryQuery(key(BYZANTINE), NOW, 0, Round.GENESIS),
                                key(BYZANTINE),
                                Round.GENESIS,
                                true,
                                Collections.nCopies(HistoryAnswer.MAX_VOTES, vote)),
                        ANY);
            default -> throw new IllegalArgumentException(kind);
        };
    }

    private static PublicKey key(ValidatorIndex validator) {
        return GENESIS.validators().get(validator).key();
    }

    private static List<Transaction> transactions(int count, Signature signature) {
        Transaction.Draft draft = new Transaction.Draft(
                GENESIS.chain(), key(BYZANTINE), new Transaction.Salt(0, 0), NOW, List.of(new byte[1]));
        return Collections.nCopies(count, draft.signed(signature));
    }

    private static Block block(List<Transaction> body) {
        return Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        GENESIS.chain(),
                        new Epoch(1),
                        new Height(1),
                        new BlockId(Hash.ZERO),
                        BYZANTINE,
                        NOW,
                        body.size(),
                        body.size(),
                        Block.bodySize(body),
                        MerkleTree.root(body.stream().map(Transaction::bytes).toList()),
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO),
                body);
    }

    private static Message proposal(Block block, long view, ValidatorIndex proposer, Signature signature) {
        Vote vote = new Vote(VoteSubject.notarize(Round.of(1, view), View.ZERO, block.id()), proposer, signature);
        return new Message.ProposalMessage(new BlockProposal(block, vote), Optional.empty());
    }
}
