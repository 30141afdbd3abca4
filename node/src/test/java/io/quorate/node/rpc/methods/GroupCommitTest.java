package io.quorate.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.rpc.methods.GroupCommit.Place;
import io.quorate.node.rpc.methods.GroupCommit.Sent;
import io.quorate.node.rpc.methods.TransactionSubmitter.Completion;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** consistency.md, Shared transactions. An operation is a number, and fails if that is negative. */
class GroupCommitTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final List<Duration> waits = new ArrayList<>();
    private final List<CompletableFuture<Boolean>> timeouts = new ArrayList<>();
    private final GroupCommit groups = new GroupCommit(this::startTimeout, Runnable::run);
    private final List<InFlight> inFlight = new ArrayList<>();
    private final List<Integer> sent = new ArrayList<>();
    private final List<Integer> executed = new ArrayList<>();
    private int transactions;

    private record InFlight(Transaction transaction, CompletableFuture<Completion> answer) {
        void end(Completion completion) {
            answer.complete(completion);
        }
    }

    private CompletableFuture<Boolean> startTimeout(Duration length) {
        CompletableFuture<Boolean> timeout = new CompletableFuture<>();
        timeouts.add(timeout);
        return timeout;
    }

    private CompletableFuture<Place> add(int number, int bytes, boolean shares) {
        return groups.add(
                "key", this::send, ByteBuffer.allocate(bytes).putInt(number).array(), shares, TIMEOUT);
    }

    /** Uses the longest key and signature that any scheme may have. */
    private GroupCommit.Submitted send(List<byte[]> operations, Duration timeout) {
        waits.add(timeout);
        Transaction transaction = new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        PublicKey.of(new byte[PublicKey.MAX_BYTES]),
                        new Transaction.Salt(0, transactions++),
                        new BlockTime(1),
                        operations)
                .signed(Signature.of(new byte[PublicKey.MAX_BYTES]));
        InFlight one = new InFlight(transaction, new CompletableFuture<>());
        inFlight.add(one);
        sent.addAll(numbers(transaction));
        return new GroupCommit.Submitted(transaction, one.answer());
    }

    private static List<Integer> numbers(Transaction transaction) {
        return transaction.operations().stream()
                .map(bytes -> ByteBuffer.wrap(bytes).getInt())
                .toList();
    }

    private Completion execute(Transaction transaction) {
        assertThat(transaction.size()).isLessThanOrEqualTo(Transaction.MAX_BYTES);
        List<Integer> numbers = numbers(transaction);
        OptionalInt bad = IntStream.range(0, numbers.size())
                .filter(at -> numbers.get(at) < 0)
                .findFirst();
        if (bad.isEmpty()) {
            executed.addAll(numbers);
        }
        TransactionResult result = bad.isPresent()
                ? new TransactionResult.Failed(transaction.id(), bad.getAsInt(), "kv", "BAD", new byte[0])
                : new TransactionResult.Ok(transaction.id(), List.of());
        return new Completion.Final(new FinalTransaction(Height.ZERO, 0, null, result));
    }

    private void executeAll() {
        while (!inFlight.isEmpty()) {
            InFlight next = inFlight.remove(0);
            next.end(execute(next.transaction()));
        }
    }

    @Test
    void aFewCallersNeverWait() {
        for (int call = 1; call <= 8; call++) {
            add(call, 4, true);
            assertThat(inFlight).hasSize(call);
        }
    }

    @Test
    void callsForWhichThereIsNoRoomAreNotSignedAgain() {
        List<CompletableFuture<Place>> calls =
                IntStream.range(0, 100).mapToObj(call -> add(call, 4, true)).toList();
        Completion full = new Completion.Rejected(BacklogLimit.FULL);

        while (!inFlight.isEmpty()) {
            inFlight.remove(0).end(full);
        }

        assertThat(sent).hasSize(100);
        assertThat(calls)
                .allSatisfy(call -> assertThat(call.join().sent().completion()).isEqualTo(full));
    }

    /** A quarter of 600 clients call each of four nodes. */
    @Test
    void manyCallersNeedLessThanOneSignatureForTenCalls() {
        for (int client = 0; client < 150; client++) {
            CompletableFuture<Place> calls = add(0, 200, true);
            for (int call = 1; call < 20; call++) {
                calls = calls.thenCompose(done -> add(0, 200, true));
            }
        }

        executeAll();

        assertThat(executed).hasSize(3_000);
        assertThat(transactions).isLessThan(300);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 207, 9_000})
    void callsLeaveInTheirOrderAndWithinTheLimitsOfATransaction(int bytes) {
        List<CompletableFuture<Place>> calls = IntStream.range(0, 2_000)
                .mapToObj(at -> add(at, bytes, at != 100))
                .toList();

        executeAll();

        assertThat(executed).hasSize(2_000).isSorted();
        assertThat(numbers(calls.get(100).join().sent().transaction())).containsExactly(100);
    }

    @Test
    void aSharedTransactionIsAwaitedForAsLongAsItsMostPatientCall() {
        IntStream.range(0, 8).forEach(at -> add(at, 4, true));
        groups.add("key", this::send, new byte[4], true, Duration.ofMinutes(2));
        add(9, 4, true);

        assertThat(inFlight.get(8).transaction().operations()).hasSize(2);
        assertThat(waits).endsWith(TIMEOUT, Duration.ofMinutes(2));
    }

    @Test
    void anotherKeyNeitherWaitsNorJoins() {
        IntStream.range(1, 100).forEach(at -> add(at, 4, true));

        groups.add("other", this::send, new byte[4], true, TIMEOUT);

        assertThat(numbers(inFlight.get(inFlight.size() - 1).transaction())).containsExactly(0);
    }

    @Test
    void aFaultWhileSigningAnswersItsCallAndHoldsUpNoOther() {
        for (int call = 0; call < 20; call++) {
            assertThat(groups.add(
                            "key",
                            (operations, timeout) -> {
                                throw new OutOfMemoryError();
                            },
                            new byte[4],
                            true,
                            TIMEOUT))
                    .isCompletedExceptionally();
        }
    }

    @Test
    void onAStalledChainEachCallEndsAtItsOwnTimeout() {
        List<CompletableFuture<Place>> calls =
                IntStream.range(0, 100).mapToObj(at -> add(at, 4, true)).toList();
        assertThat(sent).as("the last calls wait for a group").hasSizeLessThan(100);

        for (int at = 0; at < 100; at++) {
            assertThat(calls.get(at)).isNotDone();
            timeouts.get(at).complete(true);

            assertThat(calls.get(at)).isCompleted();
            Place place = calls.get(at).join();
            assertThat(place.sent().completion()).isInstanceOf(Completion.TimedOut.class);
            assertThat(numbers(place.sent().transaction()).get(place.index())).isEqualTo(at);
        }
    }

    @Test
    void aCallThatHasTimedOutIsNotSentAgainWithItsGroup() {
        IntStream.range(0, 14).forEach(at -> add(at, 4, true));
        add(-1, 4, true);
        assertThat(numbers(inFlight.get(inFlight.size() - 1).transaction())).containsExactly(12, 13, -1);

        timeouts.get(12).complete(true);
        executeAll();

        assertThat(executed).contains(13).doesNotContain(12);
        assertThat(timeouts).allMatch(CompletableFuture::isDone);
        aFewCallersNeverWait();
    }

    static LongStream seeds() {
        return LongStream.range(0, 30);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyCallGetsItsOwnOutcomeAndExecutesAtMostOnce(long seed) {
        Random random = new Random(seed);
        Map<Integer, CompletableFuture<Place>> calls = new TreeMap<>();
        for (int at = 1; at <= 400 || !inFlight.isEmpty(); at++) {
            if (at <= 400) {
                int number = random.nextInt(20) == 0 ? -at : at;
                calls.put(number, add(number, 4, random.nextInt(40) > 0));
            }
            if (random.nextInt(8) == 0) {
                InFlight next = inFlight.remove(random.nextInt(inFlight.size()));
                switch (random.nextInt(10)) {
                    case 0 -> next.end(new Completion.Rejected(new Rejection("REFUSED", "refused")));
                    case 1 -> next.end(new Completion.Overloaded());
                    case 2 -> {
                        next.end(new Completion.TimedOut());
                        execute(next.transaction());
                    }
                    default -> next.end(execute(next.transaction()));
                }
            }
        }

        assertThat(executed).doesNotHaveDuplicates();
        calls.forEach((number, call) -> {
            assertThat(call).isCompleted();
            assertThat(Collections.frequency(sent, number)).isBetween(1, 3);
            Sent last = call.join().sent();
            assertThat(numbers(last.transaction()).get(call.join().index())).isEqualTo(number);
            if (last.completion() instanceof Completion.Final done) {
                assertThat(done.transaction().result() instanceof TransactionResult.Ok)
                        .isEqualTo(number > 0)
                        .isEqualTo(executed.contains(number));
                assertThat(number > 0 || last.transaction().operations().size() == 1)
                        .isTrue();
            } else if (!(last.completion() instanceof Completion.TimedOut)) {
                assertThat(executed).doesNotContain(number);
            }
        });
    }
}
