package io.quorate.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.sdk.QuorateException.Reason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The test plays the node on a plain socket, to see the client close it. All tests of this module close their clients. */
class ClosingTest {
    private static final String REFUSAL = "{\"error\":{\"code\":-32007}}";
    private static final String BUSY = "{'code':-32005,'data':{'retryAfterMillis':3600000}}";

    @AutoClose
    private final ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    ClosingTest() throws IOException {}

    private Quorate client() {
        return clientOf("http://127.0.0.1:" + node.getLocalPort());
    }

    private static Quorate clientOf(String url) {
        return Quorate.builder()
                .urls(url)
                .developmentChain("dev")
                .timeout(Duration.ofDays(365))
                .build();
    }

    @AfterEach
    void noThreadIsLeft() {
        assertThat(Thread.getAllStackTraces().keySet().stream().map(Thread::getName))
                .noneMatch(name -> name.startsWith("quorate"));
    }

    private static Reason reasonOf(CompletableFuture<?> call) {
        return ((QuorateException) catchThrowableOfType(CompletionException.class, call::join)
                        .getCause())
                .reason();
    }

    private Socket acceptRequest() throws IOException {
        Socket connection = node.accept();
        assertThat(connection.getInputStream().read()).isEqualTo('P');
        return connection;
    }

    private static void refuse(Socket connection) throws IOException {
        connection
                .getOutputStream()
                .write(("HTTP/1.1 200 OK\r\nContent-Length: " + REFUSAL.length() + "\r\n\r\n" + REFUSAL)
                        .getBytes(UTF_8));
    }

    /** Reading returns only at the end of the stream. */
    private static void assertClosedByClient(Socket connection) throws IOException {
        connection.setSoTimeout(20_000); // below the time for which a client keeps an idle connection
        assertThat(connection.getInputStream().readAllBytes()).isNotEmpty();
    }

    @Test
    void shortLivedClientsLeaveNoSocket() throws IOException {
        for (int client = 0; client < 20; client++) {
            Quorate quorate = client();
            CompletableFuture<Appended> append = quorate.log("@shared").append("a");
            try (Socket connection = acceptRequest()) {
                refuse(connection);
                assertThat(reasonOf(append)).isEqualTo(Reason.DENIED);
                assertThatThrownBy(quorate::close).isInstanceOf(QuorateException.class);
                assertClosedByClient(connection);
            }
        }
    }

    @Test
    void closingEndsTheCallsOfOtherThreadsAndRefusesLaterOnes() throws IOException {
        Quorate quorate = client();
        Log log = quorate.log("@shared");
        CompletableFuture<?> poll =
                CompletableFuture.runAsync(() -> log.follow().poll(Duration.ofDays(1)));
        try (Socket connection = acceptRequest()) {
            quorate.close();

            assertThat(reasonOf(poll)).isEqualTo(Reason.CLOSED);
            assertClosedByClient(connection);
        }
        assertThat(Stream.<Runnable>of(() -> log.append("a"), () -> log.get(1))
                        .map(call -> catchThrowableOfType(QuorateException.class, call::run)
                                .reason()))
                .containsOnly(Reason.CLOSED);
        quorate.close();
    }

    @Test
    void closingWithALimitGivesUpACallThatIsNeverAnswered() throws IOException {
        Quorate quorate = client();
        CompletableFuture<Appended> append = quorate.log("@shared").append("order-17", "a");
        try (Socket connection = acceptRequest()) {
            assertThat(catchThrowableOfType(QuorateException.class, () -> quorate.flush(Duration.ZERO))
                            .reason())
                    .isEqualTo(Reason.TIMED_OUT);
            assertThatThrownBy(() -> quorate.close(Duration.ofMillis(1))).hasMessageContaining("order-17");

            assertThat(reasonOf(append)).isEqualTo(Reason.CLOSED);
            assertClosedByClient(connection);
        }
        quorate.close();
    }

    @Test
    void aWakeupEndsOnePollWhetherItHasBegunOrNot() throws IOException {
        try (Quorate quorate = client()) {
            LogConsumer consumer = quorate.log("@shared").followFrom(7);
            consumer.wakeup();
            consumer.wakeup();
            assertThatThrownBy(() -> consumer.poll(Duration.ofDays(1))).isInstanceOf(WakeupException.class);

            CompletableFuture<Boolean> isInterrupted = CompletableFuture.supplyAsync(() -> {
                assertThatThrownBy(() -> consumer.poll(Duration.ofDays(1))).isInstanceOf(WakeupException.class);
                return Thread.interrupted();
            });
            try (Socket connection = acceptRequest()) {
                consumer.wakeup();

                assertThat(isInterrupted.join()).isFalse();
                assertClosedByClient(connection);
            }
            assertThat(consumer.position().index()).isEqualTo(6);
        }
    }

    @Test
    void anInterruptEndsAPollAndStaysSet() throws Exception {
        try (Quorate quorate = client()) {
            FutureTask<Boolean> poll = new FutureTask<>(() -> {
                assertThatThrownBy(() -> quorate.log("@shared").follow().poll(Duration.ofDays(1)))
                        .hasMessage("the thread was interrupted");
                return Thread.interrupted();
            });
            Thread polling = Thread.ofPlatform().start(poll);
            try (Socket connection = acceptRequest()) {
                polling.interrupt();

                assertThat(poll.get()).isTrue();
                assertClosedByClient(connection);
            }
        }
    }

    @Test
    void aWakeupAndACloseWithALimitEndThePauseThatANodeHasAskedFor() throws IOException {
        try (ScriptedNode busy = ScriptedNode.failingWith(BUSY);
                Quorate quorate = clientOf(busy.url())) {
            LogConsumer consumer = quorate.log("@shared").follow();
            CompletableFuture<?> poll = CompletableFuture.runAsync(() -> consumer.poll(Duration.ZERO));
            CompletableFuture<Appended> append = quorate.log("@shared").append("a");
            while (busy.tokens.size() < 2) {
                Thread.yield();
            }

            consumer.wakeup();
            assertThat(reasonOf(poll)).isEqualTo(Reason.WOKEN_UP);
            assertThatThrownBy(() -> quorate.close(Duration.ZERO)).isInstanceOf(QuorateException.class);
            assertThat(reasonOf(append)).isEqualTo(Reason.CLOSED);
        }
    }

    @Test
    void closingReportsAFailureThatNobodyHasLookedAt() throws IOException {
        Quorate quorate = client();
        quorate.log("@shared").append("order-17", "a");
        try (Socket connection = acceptRequest()) {
            refuse(connection);

            QuorateException failure = catchThrowableOfType(QuorateException.class, quorate::close);
            assertThat(failure).hasMessageContaining("entry \"order-17\" of @shared");
            assertThat(failure.reason()).isEqualTo(Reason.DENIED);
        }
    }
}
