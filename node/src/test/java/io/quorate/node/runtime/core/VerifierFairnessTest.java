package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.limits.LimitTree;
import io.quorate.network.limits.ResourceScope;
import io.quorate.network.limits.TestClocks;
import io.quorate.node.config.Chains;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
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
import io.quorate.protocol.types.Proposal;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts the signature checks that a Byzantine validator can put ahead of an honest message. The verifier is paused in a
 * first check while the validator queues its flood, from many node keys; the honest message arrives last.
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
    private static final int HONEST_SIGNATURES = 20;

    private final CompletableFuture<Void> paused = new CompletableFuture<>();
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private final AtomicInteger checks = new AtomicInteger();
    private final CompletableFuture<Integer> checksAhead = new CompletableFuture<>();
    private final Inbox inbox = new Inbox();
    private final Thread eventLoop = Thread.currentThread();
    private final SignatureScheme scheme = new StubScheme(signature -> {
        if (!Thread.currentThread().equals(eventLoop) && paused.complete(null)) {
            resumed.join();
        }
        if (signature.equals(MARKED)) {
            checksAhead.complete(checks.get());
        }
        checks.incrementAndGet();
        return true;
    });
    private final CertifiedSubjects known = new CertifiedSubjects(() -> new ReplicaPosition(
            EpochSets.of(new Epoch(1), GENESIS.validators()),
            Round.of(1, 1),
            Map.of(Round.of(1, 1), HONEST, Round.of(1, 2), BYZANTINE),
            NOW));
    private final VerifierPool pool = new VerifierPool(
            new Ingress(Verifier.of(GENESIS, scheme, scheme), key -> false, known, TransactionCheck.NONE),
            inbox,
            peer -> ResourceScope.validatorOf(peer.equals(HONEST_NODE) ? "honest" : "byzantine")
                    .connection(peer.toString()),
            () -> true,
            1,
            new LimitTree(new TestClocks().clocks()));

    @AfterEach
    void close() {
        resumed.complete(null);
        pool.close();
    }

    /** The limit is the honest proposal's own cost, and the message that is being verified. Some votes skip the queue. */
    @ParameterizedTest
    @CsvSource({"distant proposals, 1", "proposals of its own view, 451", "certificates, 3", "evidence, 2", "votes, 129"
    })
    void floodDoesNotStarveAnHonestProposal(String flood, int inProgress) throws Exception {
        Block block = block(transactions(HONEST_SIGNATURES - 1, ANY));

        assertThat(checksAhead(flood, proposal(block, 1, HONEST, MARKED)))
                .isLessThanOrEqualTo(HONEST_SIGNATURES + inProgress);
    }

    @ParameterizedTest
    @CsvSource({"blocks, 450", "history, 257"})
    void floodDoesNotStarveAnHonestBlock(String flood, int inProgress) throws Exception {
        Message honest = new Message.BlockResponse(block(transactions(HONEST_SIGNATURES, MARKED)), Optional.empty());

        assertThat(checksAhead(flood, honest)).isLessThanOrEqualTo(HONEST_SIGNATURES + inProgress);
    }

    @Test
    void floodDoesNotStarveHonestTransactions() throws Exception {
        Message honest = new Message.TransactionsMessage(Optional.empty(), transactions(HONEST_SIGNATURES, MARKED));

        assertThat(checksAhead("valid transactions", honest))
                .isLessThanOrEqualTo(HONEST_SIGNATURES + FLOOD_TRANSACTIONS);
    }

    private int checksAhead(String kind, Message honest) throws Exception {
        Block block = block(transactions(FLOOD_TRANSACTIONS, ANY));
        for (int i = 0; i < FLOOD_MESSAGES; i++) {
            pool.receive(new PeerId("node key " + i), flood(kind, i, block));
            if (kind.equals("history")) {
                // The worst order: the queue has been empty, and has forgotten who was served last.
                paused.get(1, TimeUnit.MINUTES);
            }
        }
        paused.get(1, TimeUnit.MINUTES);
        pool.receive(HONEST_NODE, honest);
        resumed.complete(null);
        var unused = checksAhead.orTimeout(1, TimeUnit.MINUTES);
        while (!checksAhead.isDone()) {
            if (Inboxes.next(inbox) == null) {
                inbox.await(TimeUnit.MILLISECONDS.toNanos(10));
            }
        }
        System.out.println(kind + ": " + checksAhead.get() + " signature checks ahead");
        return checksAhead.get();
    }

    private static Message flood(String kind, int number, Block block) {
        Round round = Round.of(1, 1 + number);
        Vote vote = new Vote(Subject.nullify(round), BYZANTINE, ANY);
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
                                vote, new Vote(Subject.finalize(round, View.ZERO, block.id()), BYZANTINE, ANY))
                        .orElseThrow());
            case "votes" -> new Message.VoteMessage(vote);
            case "valid transactions" -> new Message.TransactionsMessage(Optional.empty(), block.transactions());
            case "blocks" -> new Message.BlockResponse(block, Optional.empty());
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
        Vote vote = new Vote(Subject.notarize(Round.of(1, view), View.ZERO, block.id()), proposer, signature);
        return new Message.ProposalMessage(new Proposal(block, vote), Optional.empty());
    }
}
