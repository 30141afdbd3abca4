package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.peer;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests how transactions are passed to peers and the leader, and when the leader proposes them: consensus.md, Mempool
 * and Idle.
 */
class TransactionForwardingTest {
    private static final byte[] POISON = {66};

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final int leader = chain.leader(1);
    private final int follower = IntStream.range(0, 4)
            .filter(i -> i != leader && i != chain.leader(2))
            .findFirst()
            .orElseThrow();

    @Test
    void aClientsTransactionGoesToAllPeers() {
        Solo solo = new Solo(chain, follower).start();

        submit(solo, 1);

        assertThat(sentTransactions(solo)).hasSize(3);
        assertThat(transactionsSentTo(solo, leader)).hasSize(1);
    }

    @Test
    void aTransactionThatArrivesAfterItsBlockStartsNoTimer() {
        Solo solo = new Solo(chain, follower).start();
        List<Transaction> late = List.of(transaction(solo, 1));
        Block block = TestChain.holding(chain.block(chain.root, 1, 1_000), late, 1);
        solo.propose(block, 1, 0).certify(Solo.notarizes(1, 0, block), others(solo));

        solo.from(leader, new Message.TransactionsMessage(late));

        assertThat(solo.pooled).isEqualTo(late);
        assertThat(solo.isTimerRunning()).isFalse();
    }

    /** Otherwise a peer could make every validator send every transaction to all others, by echoing it. */
    @Test
    void aValidatorDoesNotRelayACopyOfATransactionThatHasStartedItsTimers() {
        Solo solo = new Solo(chain, follower).start();
        PeerId echo = new PeerId("echo");
        solo.step(new Input.Connected(echo, Optional.empty()));
        Signers all = Signers.none(4);
        for (ValidatorIndex index : chain.set.indexes()) {
            all = all.with(index);
        }
        for (int other : others(solo)) {
            solo.from(other, new Message.StatusMessage(new Status(round(1), Height.ZERO, Round.GENESIS, all)));
        }
        Message message = new Message.TransactionsMessage(List.of(transaction(solo, 1)));

        solo.from(leader, message).from(echo, message);

        for (int other : others(solo)) {
            assertThat(transactionsSentTo(solo, other))
                    .allMatch(sent -> sent.transactions().isEmpty());
        }
    }

    /** network.md, The gossip of a member. */
    @Test
    void whatExceedsAMembersAllowanceIsNeitherForwardedNorProposedUntilItIsReleased() {
        int allowed = 4 * chain.genesis.limits().bytes() / 60_000;
        Solo solo = new Solo(chain, follower).start();
        List<Transaction> flood = IntStream.range(0, allowed + 10)
                .mapToObj(number -> transaction(solo, number, new byte[60_000]))
                .toList();
        solo.step(new Input.Submitted(vouchedFor(flood.toArray(Transaction[]::new))));

        List<Transaction> forwarded = transactionsSentTo(solo, leader).stream()
                .flatMap(message -> message.transactions().stream())
                .toList();
        assertThat(forwarded)
                .hasSizeBetween(allowed - 1, allowed + 1)
                .isEqualTo(solo.replica().pending());

        solo.sent.clear();
        solo.fire(Timer.Tick.class);
        assertThat(transactionsSentTo(solo, leader).get(0).transactions()).startsWith(flood.get(forwarded.size()));
    }

    @Test
    void theNextLeaderGetsTheOldestPendingTransactionIfItHasNotProposedAfterDelta() {
        Solo solo = new Solo(chain, follower).start();
        submit(solo, 1);
        submit(solo, 2);
        solo.sent.clear();

        solo.certify(nullifies(1), others(solo));
        assertThat(sentTransactions(solo)).isEmpty();

        solo.deltas(3);
        assertThat(sentTransactions(solo))
                .isEqualTo(transactionsSentTo(solo, chain.leader(2)))
                .containsExactlyInAnyOrder(
                        new Message.TransactionsMessage(solo.replica().pending(1)),
                        new Message.TransactionsMessage(
                                Optional.of(solo.replica().snapshot().round()), List.of()));
    }

    /** Otherwise a leader could keep the timer from starting by being the first to relay each transaction. */
    @Test
    void aTransactionFromTheLeaderItselfStartsTheTimer() {
        Solo solo = new Solo(chain, follower).start();
        solo.armed.clear();

        solo.from(leader, new Message.TransactionsMessage(List.of(transaction(solo, 1))));

        assertThat(solo.armed).containsExactly(new Timer.Delta(round(1)));
    }

    @Test
    void aLeaderProposesAClientsTransactionAtOnce() {
        Solo solo = new Solo(chain, leader).start();
        assertThat(solo.cast()).isEmpty();

        submit(solo, 1);

        Block block = solo.sent(Message.ProposalMessage.class).get(0).proposal().block();
        assertThat(block.transactions()).hasSize(1);
        assertThat(solo.cast()).containsExactly(notarizes(1, 0, block));
    }

    @Test
    void transactionsSubmittedTogetherToTheLeaderShareABlock() {
        Solo solo = new Solo(chain, leader).start();

        submitTogether(solo, 50);

        List<Message.ProposalMessage> proposals = solo.sent(Message.ProposalMessage.class);
        assertThat(proposals).isNotEmpty();
        assertThat(proposals.get(0).proposal().block().transactions()).hasSize(50);
    }

    @Test
    void transactionsSubmittedTogetherToAFollowerShareAMessageAndABlock() {
        Solo solo = new Solo(chain, follower).start();

        submitTogether(solo, 50);

        assertThat(sentTransactions(solo))
                .hasSize(3)
                .allMatch(message -> message.transactions().size() == 50);
        Solo leading = new Solo(chain, leader).start();
        leading.from(follower, transactionsSentTo(solo, leader).get(0));
        assertThat(leading.sent(Message.ProposalMessage.class)
                        .get(0)
                        .proposal()
                        .block()
                        .transactions())
                .hasSize(50);
    }

    @Test
    void anIdleLeaderProposesAnEmptyBlockAfterTheIdleTimeout() {
        Solo solo = new Solo(chain, leader).start();

        solo.fire(Timer.Idle.class);

        assertThat(solo.sent(Message.ProposalMessage.class)
                        .get(0)
                        .proposal()
                        .block()
                        .transactions())
                .isEmpty();
    }

    @Test
    void failedViewsOfOthersDoNotShrinkALeadersBlock() {
        Solo solo = new Solo(chain, chain.leader(4)).start();
        for (int number = 0; number < 200; number++) {
            submit(solo, number);
        }

        int[] others = IntStream.range(0, chain.set.size())
                .filter(other -> other != solo.self)
                .toArray();
        for (int view = 1; view <= 3; view++) {
            solo.certify(Solo.nullifies(view), others);
        }

        Block proposed =
                solo.sent(Message.ProposalMessage.class).get(0).proposal().block();
        assertThat(proposed.transactions()).hasSize(200);
    }

    @Test
    void aPendingTransactionStartsTheViewTimerOnce() {
        Solo solo = new Solo(chain, follower).start();
        solo.armed.clear();

        submit(solo, 1);
        submit(solo, 2);

        assertThat(solo.armed).containsExactly(new Timer.Delta(round(1)));
    }

    @Test
    void longPendingTransactionsGoToTheNextLeaderEvenAfterAVeryLongOne() {
        Solo solo = new Solo(chain, follower).start();
        Transaction longest = transaction(solo, 1, new byte[Transaction.MAX_BYTES]);
        assertThat(longest.size()).isGreaterThan(Transaction.MAX_BYTES);
        Transaction behind = transaction(solo, 2);
        solo.step(new Input.Submitted(List.of(Verified.trusted(longest))));
        solo.step(new Input.Submitted(List.of(Verified.trusted(behind))));
        long view = 1;
        while (view < 6 || chain.leader(view + 1) == follower) {
            solo.certify(nullifies(view++), others(solo));
        }
        solo.sent.clear();

        solo.certify(nullifies(view), others(solo));

        assertThat(transactionsSentTo(solo, chain.leader(view + 1)))
                .containsExactly(new Message.TransactionsMessage(List.of(longest, behind)));
    }

    @Test
    void longPendingTransactionsGoToOtherPeersIfTheLeaderIsNotConnected() {
        Solo solo = new Solo(chain, follower).start();
        Transaction transaction = transaction(solo, 1);
        solo.step(new Input.Submitted(List.of(Verified.trusted(transaction))));
        List<PeerId> untrustedPeers = List.of(new PeerId("untrusted1"), new PeerId("untrusted2"));
        for (int other : others(solo)) {
            solo.step(new Input.Disconnected(peer(other)));
        }
        untrustedPeers.forEach(untrusted -> solo.step(new Input.Connected(untrusted, Optional.empty())));
        solo.sent.clear();

        for (long view = 1; view <= 12; view++) {
            solo.certify(nullifies(view), others(solo));
        }

        assertThat(solo.sent.stream()
                        .filter(sent -> sent.message() instanceof Message.TransactionsMessage batch
                                && batch.transactions().equals(List.of(transaction)))
                        .map(sent -> sent.to().orElseThrow()))
                .containsAll(untrustedPeers);
    }

    /**
     * A transaction that arrives by gossip after the block that contains it must not trigger the next leader (soak
     * seed 100749).
     */
    @Test
    void transactionsInBlocksThatAwaitFinalityStartNoTimers() {
        Solo leading = new Solo(chain, leader).start();
        submit(leading, 1);
        Message.ProposalMessage proposal =
                leading.sent(Message.ProposalMessage.class).get(0);
        Block block = proposal.proposal().block();
        Transaction transaction = block.transactions().get(0);
        Solo solo = new Solo(chain, follower).start().from(leader, proposal);
        solo.certify(notarizes(1, 0, block), others(solo));
        assertThat(solo.replica().snapshot().round()).isEqualTo(round(2));
        solo.armed.clear();

        solo.from(leader, new Message.TransactionsMessage(List.of(transaction)));

        assertThat(solo.armed).isEmpty();
    }

    /**
     * A Byzantine validator may hold back the last vote, so that the certificate comes late. Replicas that voted for
     * the block must still have it then, however many large blocks were proposed for later views.
     */
    @Test
    void aReplicaKeepsTheBlocksItVotedFor() {
        Solo solo = new Solo(chain, follower).start();
        Block block = chain.block(chain.root, 1, solo.clock.millis());
        solo.propose(block, 1, 0);
        assertThat(solo.cast()).containsExactly(notarizes(1, 0, block));
        solo.certify(nullifies(1), others(solo));
        List<Transaction> much = IntStream.range(0, 15)
                .mapToObj(i -> transaction(solo, i, new byte[60_000]))
                .toList();
        for (long view = 3; view < 43; view++) {
            solo.propose(TestChain.holding(chain.block(chain.root, view, view), much, much.size()), view, 0);
        }
        solo.sent.clear();

        solo.from(leader, new Message.BlockRequest(block.id()));

        assertThat(solo.sent(Message.BlockResponse.class))
                .singleElement()
                .satisfies(blockResponse -> assertThat(blockResponse.block()).isEqualTo(block));
    }

    /**
     * Block times have a resolution of a millisecond. A transaction submitted in the same millisecond as an empty
     * block was not left out of that block on purpose.
     */
    @Test
    void aTransactionRightAfterAnEmptyBlockIsProposedAtOnce() {
        Solo alone = new Solo(new TestChain(Duration.ofHours(1), 1), 0).start();
        alone.fire(Timer.Idle.class);

        submit(alone, 1);

        assertThat(alone.replica().pending()).isEmpty();
    }

    /** A step never ended where the proposer was a quorum by itself (soak seed 100808). */
    @Test
    void aQuorumOfOneDoesNotProposeForeverForExpiredTransactions() {
        TestChain weighted = new TestChain(Duration.ofHours(1), 1, 2);
        Solo solo = new Solo(weighted, 1).start();
        while (!leads(solo, 0)) {
            solo.fire(Timer.Idle.class);
        }
        submit(solo, 1);
        Round waiting = solo.replica().snapshot().round();

        solo.clock = solo.clock.plus(Duration.ofMinutes(31));
        solo.fire(Timer.Delta.class).timeOut().fire(Timer.Idle.class);

        assertThat(solo.replica().snapshot().round().isAfter(waiting)).isTrue();
        assertThat(solo.replica().pending()).isEmpty();
    }

    /**
     * The clock was set back, so the transaction's expiry is too far ahead. The transaction waits, but the proposer
     * must not go on proposing.
     */
    @Test
    void aQuorumOfOneDoesNotProposeForeverForTransactionsNotYetAllowed() {
        TestChain weighted = new TestChain(Duration.ofHours(1), 1, 2);
        Solo solo = new Solo(weighted, 1);
        AtomicInteger checks = new AtomicInteger();
        solo.application = admittedAndThenRefused(checks);
        solo.start();
        // Makes the other validator count as silent, so that its views are skipped at once.
        for (int i = 0; i < 40; i++) {
            solo.clock = solo.clock.plus(Duration.ofSeconds(1));
            if (leads(solo, 1)) {
                solo.fire(Timer.Idle.class);
            } else {
                solo.timeOut();
            }
        }
        assertThat(leads(solo, 1)).isTrue();
        Round before = solo.replica().snapshot().round();

        checks.set(0);
        solo.clock = solo.clock.plus(Duration.ofMillis(1));
        submit(solo, 1);
        solo.fire(Timer.Idle.class);

        assertThat(solo.replica().snapshot().round().isAfter(before)).isTrue();
        assertThat(solo.replica().pending()).hasSize(1);
    }

    @Test
    void aTransactionThatFailsToExecuteIsDroppedAndOthersAreKept() {
        Solo solo = new Solo(chain, leader);
        solo.application = failingAt("propose");
        solo.start();
        Transaction good = transaction(solo, 1);
        Transaction late = transaction(solo, 2);
        Transaction poison = transaction(solo, 3, POISON);

        solo.step(new Input.Submitted(vouchedFor(good, poison, late)));
        assertThat(proposed(solo).transactions()).containsExactly(good);

        Solo next = new Solo(chain, leader);
        next.application = failingAt("propose");
        next.start();
        next.step(new Input.Submitted(vouchedFor(poison, late)));
        assertThat(proposed(next.fire(Timer.Grace.class)).transactions()).containsExactly(late);
        assertThat(next.replica().pending()).containsExactly(late);
        next.from(follower, new Message.TransactionsMessage(List.of(poison)));
        assertThat(next.replica().pending()).containsExactly(late);
        assertThat(next.takeTrace()).contains("unproposable: " + poison.id());
    }

    /** Even a small block may take replicas longer to execute than a view lasts, so operations are limited too. */
    @Test
    void theBlockBudgetLimitsOperationsToo() {
        Solo solo = new Solo(chain, leader).start();
        byte[][] many = new byte[Transaction.MAX_OPERATIONS][];
        Arrays.fill(many, new byte[] {1});
        Transaction[] all =
                IntStream.range(0, 60).mapToObj(i -> transaction(solo, i, many)).toArray(Transaction[]::new);

        solo.step(new Input.Submitted(vouchedFor(all)));

        Block block = proposed(solo);
        assertThat(block.header().operationCount())
                .isEqualTo(Block.operationCount(block.transactions()))
                .isBetween(1, chain.genesis.limits().operations() / 8);
    }

    /**
     * A peer sends the reveal of a secret ballot too early. No node may show it, not even the proposer: ledger.md,
     * Secret ballots.
     */
    @Test
    void withheldTransactionsAreNeitherForwardedNorProposed() {
        Solo solo = new Solo(chain, leader).start();
        PeerId untrusted = new PeerId("untrusted");
        solo.step(new Input.Connected(untrusted, Optional.empty()));
        Message.TransactionsMessage secret =
                new Message.TransactionsMessage(List.of(transaction(solo, 1, LogApplication.SECRET)));

        solo.from(untrusted, secret);
        assertThat(sentTransactions(solo)).isEmpty();
        assertThat(solo.sent(Message.ProposalMessage.class)).isEmpty();

        // Once a block is final the transaction is accepted and forwarded like any other.
        submit(solo, 2);
        Block block = proposed(solo);
        solo.certify(notarizes(1, 0, block), others(solo)).certify(finalizes(1, 0, block), others(solo));
        solo.sent.clear();
        solo.from(untrusted, secret);
        assertThat(sentTransactions(solo))
                .isNotEmpty()
                .allMatch(message -> message.transactions().equals(secret.transactions()));
    }

    @Test
    void aTransactionWhoseCheckThrowsIsRefused() {
        Solo solo = new Solo(chain, leader);
        solo.application = failingAt("checkInclusion");
        solo.start();

        solo.step(new Input.Submitted(vouchedFor(transaction(solo, 1, POISON))));

        assertThat(solo.replica().pending()).isEmpty();
    }

    private static Block proposed(Solo solo) {
        return solo.sent(Message.ProposalMessage.class).get(0).proposal().block();
    }

    private static List<Verified<Transaction>> vouchedFor(Transaction... transactions) {
        return Stream.of(transactions).map(Verified::trusted).toList();
    }

    /** An application whose given method throws for transactions with {@link #POISON}. */
    private static Application failingAt(String name) {
        Application application = new LogApplication();
        return (Application) Proxy.newProxyInstance(
                TransactionForwardingTest.class.getClassLoader(),
                new Class<?>[] {Application.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals(name) && isPoisoned(arguments[2])) {
                        throw new ArithmeticException("a bug in the application");
                    }
                    return pass(application, proxy, method, arguments);
                });
    }

    /** Passes a call on. Prepared checks come back to the proxy, so that it sees each of them. */
    private static Object pass(Application application, Object proxy, Method method, Object[] arguments)
            throws Throwable {
        return method.getName().equals("checks")
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(application, arguments);
    }

    private static boolean isPoisoned(Object argument) {
        List<?> all = argument instanceof List<?> list ? list : List.of(argument);
        return all.stream()
                .anyMatch(one -> one instanceof Transaction transaction
                        && Arrays.equals(transaction.operations().get(0), POISON));
    }

    private static boolean leads(Solo solo, int validator) {
        return solo.replica().snapshot().leader().number() == validator;
    }

    private static Application admittedAndThenRefused(AtomicInteger checks) {
        Application application = new LogApplication();
        return (Application) Proxy.newProxyInstance(
                TransactionForwardingTest.class.getClassLoader(),
                new Class<?>[] {Application.class},
                (proxy, method, arguments) -> {
                    boolean counts = method.getName().equals("checkInclusion") && arguments[2] instanceof Transaction;
                    return counts && checks.getAndIncrement() > 0
                            ? Optional.of(new Rejection("LATER", "not yet"))
                            : pass(application, proxy, method, arguments);
                });
    }

    private static int[] others(Solo solo) {
        return IntStream.range(0, 4).filter(i -> i != solo.self).toArray();
    }

    private static void submit(Solo solo, long number) {
        Transaction transaction = transaction(solo, number);
        solo.step(new Input.Submitted(List.of(Verified.trusted(transaction))));
    }

    private static void submitTogether(Solo solo, int count) {
        List<Verified<Transaction>> together = IntStream.range(0, count)
                .mapToObj(number -> Verified.trusted(transaction(solo, number)))
                .toList();
        solo.step(new Input.Submitted(together));
    }

    private static Transaction transaction(Solo solo, long number) {
        return transaction(solo, number, new byte[] {1});
    }

    private static Transaction transaction(Solo solo, long number, byte[]... operations) {
        Signer client = TestChain.SCHEME.signer("client".getBytes(StandardCharsets.UTF_8));
        Transaction.Draft draft = new Transaction.Draft(
                solo.chain.genesis.chain(),
                client.publicKey(),
                new Transaction.Salt(0, number),
                solo.clock.plus(Duration.ofMinutes(30)),
                List.of(operations));
        return draft.signed(client.sign(draft.signingBytes()));
    }

    private static List<Message.TransactionsMessage> sentTransactions(Solo solo) {
        return solo.sent(Message.TransactionsMessage.class);
    }

    private static List<Message.TransactionsMessage> transactionsSentTo(Solo solo, int validator) {
        return solo.sent.stream()
                .filter(sent -> sent.to().equals(Optional.of(peer(validator))))
                .map(Solo.Sent::message)
                .filter(Message.TransactionsMessage.class::isInstance)
                .map(Message.TransactionsMessage.class::cast)
                .toList();
    }

    @Test
    void aLeaderProposesOnlyTheTransactionsThatTheApplicationHadRoomFor() {
        Solo solo = new Solo(chain, leader);
        solo.application = new LogApplication() {
            @Override
            public Outcome propose(
                    MerkleState parent,
                    BlockContext context,
                    List<Transaction> transactions,
                    LongSupplier workPerSource) {
                return execute(parent, context, transactions.subList(0, 1));
            }
        };
        solo.start();

        solo.from(follower, new Message.TransactionsMessage(List.of(transaction(solo, 1), transaction(solo, 2))));

        Block block = solo.sent(Message.ProposalMessage.class).get(0).proposal().block();
        assertThat(block.transactions()).containsExactly(transaction(solo, 1));
        assertThat(block.bodyMatchesHeader()).isTrue();
    }

    /** The node lets untrusted peers repeat cheaply what was pooled. A refused transaction could be valid later. */
    @Test
    void onlyATransactionThatEntersTheMempoolIsReportedAsPooled() {
        Solo solo = new Solo(chain, follower).start();
        Transaction valid = transaction(solo, 1);
        Signer client = TestChain.signer(100);
        Transaction.Draft expired = new Transaction.Draft(
                chain.genesis.chain(),
                client.publicKey(),
                new Transaction.Salt(0, 2),
                new BlockTime(0),
                List.of(new byte[] {1}));

        solo.step(new Input.Submitted(List.of(
                Verified.trusted(expired.signed(client.sign(expired.signingBytes()))), Verified.trusted(valid))));

        assertThat(solo.pooled).containsExactly(valid);
    }
}
