package io.quorate.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.bench.HttpPool.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RpcLinkTest {
    private static String result(int id, String json) {
        return "{\"jsonrpc\":\"2.0\",\"result\":" + json + ",\"id\":" + id + "}";
    }

    private static String error(int id, String json) {
        return "{\"jsonrpc\":\"2.0\",\"error\":" + json + ",\"id\":" + id + "}";
    }

    private static String accepted(int id) {
        return result(id, "{\"id\":\"00\"}");
    }

    private static String done(int id) {
        return result(id, "{\"height\":7,\"receipt\":{\"ok\":true,\"results\":[]}}");
    }

    private static String failed(int id) {
        return result(id, "{\"receipt\":{\"ok\":false,\"code\":\"NOT_OWNER\"}}");
    }

    private static String full(int id) {
        return error(id, "{\"code\":-32001,\"message\":\"\",\"data\":{\"code\":\"MEMPOOL_FULL\"}}");
    }

    private final FakePool pool = new FakePool();
    private final RpcLink link = new RpcLink(pool, Duration.ofSeconds(5), 300);
    private final List<String> ended = new ArrayList<>();

    @Test
    void aRequestGoesToTheNextNodeIfOneIsAwayAndFailsIfAllAre() {
        FakePool second = new FakePool();
        List<Reply> replies = new ArrayList<>();
        Reply refused = new Reply.Lost(FailureKinds.CONNECTION_REFUSED);
        new FailoverPool(List.of(pool, second), () -> 0).post(new byte[] {'x'}, 1, replies::add);

        pool.waiting.remove(0).accept(new Reply.Lost(FailureKinds.http(503)));
        assertThat(second.bodies).containsExactly("x");
        assertThat(replies).isEmpty();

        second.waiting.remove(0).accept(refused);
        assertThat(replies).containsExactly(refused);
    }

    @Test
    void aNodeThatWasAwayGetsTimeToCatchUp() {
        FakePool second = new FakePool();
        long[] nanos = {0};
        FailoverPool both = new FailoverPool(List.of(pool, second), () -> nanos[0]);
        both.post(new byte[] {'a'}, 1, reply -> {});
        pool.waiting.remove(0).accept(new Reply.Lost(FailureKinds.CONNECTION_REFUSED));

        second.waiting.clear();
        nanos[0] = 60_000_000_000L;
        both.post(new byte[] {'b'}, 1, reply -> {});
        both.post(new byte[] {'c'}, 1, reply -> {});

        assertThat(second.bodies).containsExactly("a", "b");
        assertThat(pool.bodies).containsExactly("a", "c");
    }

    /** Keeps the requests until the test answers them. */
    private static final class FakePool implements HttpPool {
        private final List<String> bodies = new ArrayList<>();
        private final List<Consumer<Reply>> waiting = new ArrayList<>();

        @Override
        public boolean free() {
            return waiting.isEmpty();
        }

        @Override
        public void post(byte[] body, long limitNanos, Consumer<Reply> answer) {
            assertThat(free()).isTrue();
            bodies.add(new String(body, StandardCharsets.US_ASCII));
            waiting.add(answer);
        }

        void answer(Reply reply) {
            waiting.remove(0).accept(reply);
        }

        void answer(String body) {
            answer(new Reply.Body(body.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void send(int count) {
        List<SignedTransaction> batch = IntStream.range(0, count)
                .mapToObj(i -> new SignedTransaction("b" + i))
                .toList();
        link.send(
                batch,
                (index, transactionOutcome) -> ended.add(index
                        + (transactionOutcome instanceof TransactionOutcome.Failed failed
                                ? " " + failed.kind()
                                : " FINAL")));
    }

    private static String batch(String... answers) {
        return "[" + String.join(",", answers) + "]";
    }

    @Test
    void aTransactionIsSubmittedAndWaitedForInOneCall() {
        send(1);

        assertThat(pool.bodies)
                .containsExactly(
                        "[{\"jsonrpc\":\"2.0\",\"id\":0,\"method\":\"tx.submit\",\"params\":{\"transaction\":\"b0\",\"waitMillis\":5000}}]");

        pool.answer(batch(done(0)));
        assertThat(ended).containsExactly("0 FINAL");
    }

    @Test
    void refusedFailedAndLateTransactionsAreFailures() {
        for (String answer : List.of(full(0), failed(0), accepted(0))) {
            send(1);
            pool.answer(batch(answer));
        }
        assertThat(ended).containsExactly("0 MEMPOOL_FULL", "0 NOT_OWNER", "0 NOT_FINAL_IN_TIME");
    }

    @Test
    void aBatchIsSentInOneRequestAndEndsAsAWhole() {
        send(4);
        assertThat(pool.bodies).hasSize(1);
        assertThat(ended).isEmpty();

        pool.answer(batch(accepted(2), full(1), done(0), failed(3)));
        assertThat(ended).containsExactly("0 FINAL", "1 MEMPOOL_FULL", "2 NOT_FINAL_IN_TIME", "3 NOT_OWNER");
    }

    @Test
    void aRefusedBatchFailsAllItsTransactions() {
        send(2);
        pool.answer("{\"jsonrpc\":\"2.0\",\"error\":{\"code\":-32005,\"message\":\"busy\"},\"id\":null}");

        assertThat(ended).containsExactly("0 OVERLOADED", "1 OVERLOADED");
    }

    @Test
    void aLostConnectionFailsAllItsTransactions() {
        send(2);
        pool.answer(new Reply.Lost(FailureKinds.CONNECTION_LOST));

        assertThat(ended).containsExactly("0 CONNECTION_LOST", "1 CONNECTION_LOST");
    }

    @Test
    void malformedAnswersAreCountedAsErrors() {
        List<String> answers = List.of(
                "",
                "null",
                "5",
                "[",
                "{}",
                "[]",
                "[null,5,[],\"x\"]",
                "[{\"id\":0},{\"id\":1}]",
                "[{\"id\":0,\"result\":5},{\"id\":1,\"result\":{}}]",
                "[{\"id\":\"0\",\"result\":{}},{\"id\":99999999999,\"result\":{}}]",
                "[{\"id\":-1,\"result\":{}},{\"id\":2,\"result\":{}}]",
                "[{\"id\":0,\"error\":{\"code\":\"x\",\"data\":5}},{\"id\":1,\"error\":[]}]",
                "[{\"id\":0,\"result\":{\"id\":7}}]",
                "[{\"id\":0,\"result\":{\"id\":\"00\",\"receipt\":{\"ok\":\"yes\"}}}]",
                "[{\"id\":0,\"result\":{\"id\":\"00\",\"receipt\":{\"ok\":false,\"code\":\"<b>\"}}}]",
                "[".repeat(5_000));
        for (String answer : answers) {
            ended.clear();
            send(1);
            pool.answer(answer);
            assertThat(ended).as(answer).containsExactly("0 MALFORMED_ANSWER");
        }
    }

    @Test
    void withRandomAnswersEveryTransactionEndsOnce() {
        long seed = 77;
        Random random = new Random(seed);
        String sample = batch(accepted(0), done(1), full(2));
        for (int i = 0; i < 2_000; i++) {
            ended.clear();
            int count = 1 + random.nextInt(4);
            send(count);
            while (!pool.free()) {
                byte[] bytes = sample.getBytes(StandardCharsets.UTF_8);
                for (int flips = random.nextInt(6); flips > 0; flips--) {
                    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
                }
                pool.answer(new Reply.Body(bytes));
            }
            assertThat(ended).as("seed %d, run %d", seed, i).hasSize(count);
            assertThat(ended.stream().map(each -> each.charAt(0)).distinct()).hasSize(count);
        }
    }

    @Test
    void aBatchFitsTheRequestLimit() {
        assertThat(new RpcLink(pool, Duration.ofSeconds(5), 300).batchLimit()).isEqualTo(RpcLink.MAX_CALLS);
        assertThat(new RpcLink(pool, Duration.ofSeconds(5), 64 * 1024).batchLimit() * 128 * 1024)
                .isBetween(1, 1 << 20);
    }
}
