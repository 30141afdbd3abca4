package io.quorate.apps.approvals.node.notify;

import static io.quorate.apps.approvals.node.notify.SeenSamples.reading;
import static io.quorate.apps.approvals.node.notify.SeenSamples.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import io.quorate.api.net.HostResolver;
import io.quorate.apps.approvals.node.notify.TestReceiver.Post;
import io.quorate.network.LogCapture;
import io.quorate.network.Loopbacks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Delivery over HTTP (notifications.md, Delivery). */
class NotifierTest {
    private final TestReceiver receiver = new TestReceiver();

    /** Its backlog takes connections, and nobody answers them unless the test does. */
    private final ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());

    @TempDir
    Path directory;

    NotifierTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        receiver.close();
        silent.close();
    }

    private List<Receiver> receivers(String sections) throws IOException {
        return WebhooksFile.read(TestReceiver.file(directory, sections));
    }

    private Notifier start(String sections) throws IOException {
        return Notifier.start(receivers(sections), URI.create("https://node.example.org/"), directory);
    }

    private String silentSection() {
        return TestReceiver.section("silent", "slack", silent.getLocalPort());
    }

    @Test
    void theLibraryOfStandardWebhooksVerifiesAMessageAndItsRetry() throws Exception {
        receiver.answerWith(500);
        try (Notifier notifier = start(receiver.section("tickets", "standard"))) {
            notifier.announce(wanted -> reading(0, waiting("v1", 0)));
            Post first = receiver.next();
            receiver.answerWith(200);
            Post retry = receiver.nextAccepted();

            Webhook library = new Webhook(TestReceiver.SECRET);
            library.verify(first.body(), first.headers());
            library.verify(retry.body(), retry.headers());
            assertThat(retry.id()).isEqualTo(first.id());
            assertThat(retry.body()).isEqualTo(first.body()).contains("\u2713");
            assertThatThrownBy(() -> library.verify(first.body().replace("v1", "v2"), first.headers()))
                    .isInstanceOf(WebhookVerificationException.class);
        }
    }

    @Test
    void aMessageSurvivesARestartWithItsIdWhateverKubernetesDoesToTheMode() throws Exception {
        Path file = directory.resolve(NotificationFile.NAME);
        receiver.answerWith(503);
        Post first;
        try (Notifier notifier = start(receiver.section("tickets", "standard"))) {
            notifier.announce(wanted -> reading(0, waiting("v1", 0)));
            first = receiver.next();
        }
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(file).content(StandardCharsets.UTF_8).doesNotContain(TestReceiver.PATH, TestReceiver.SECRET);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));

        receiver.answerWith(200);
        try (Notifier notifier = start(receiver.section("tickets", "standard"))) {
            notifier.announce(wanted -> reading(1, waiting("v1", 0), waiting("v2", 1)));
            assertThat(receiver.nextAccepted().id()).isEqualTo(first.id());
            assertThat(receiver.nextAccepted().body()).contains("\"v2\"");
        }
    }

    @Test
    void aReceiverWhoseUrlIsCorrectedKeepsItsQueue() throws Exception {
        try (Notifier notifier = start(silentSection())) {
            notifier.announce(wanted -> reading(0, waiting("v1", 0)));
            try (Socket held = silent.accept()) {
                notifier.sendTo(receivers(receiver.section("silent", "slack")), URI.create("https://new.example/"));
                notifier.announce(wanted -> reading(0, waiting("v1", 0), waiting("v2", 0)));

                assertThat(receiver.next().body()).contains("v1");
                assertThat(receiver.next().body()).contains("v2", "https://new.example/");
                assertThat(held.getInputStream().readAllBytes()).asString().doesNotContain("v2");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"announced\":{\"a\":null},\"queues\":{}}", "{\"announced\":{"})
    void aDamagedFileDoesNotPreventTheStart(String content) throws Exception {
        Files.writeString(directory.resolve(NotificationFile.NAME), content);
        try (Notifier notifier = start(receiver.section("chat", "slack"))) {
            notifier.announce(wanted -> reading(0, waiting("v1", 0)));
            assertThat(receiver.next().body()).contains("v1");
        }
    }

    @Test
    void aSilentReceiverDelaysNoOther() throws Exception {
        try (Notifier notifier = start(silentSection() + receiver.section("chat", "slack"))) {
            notifier.announce(wanted -> reading(0, waiting("v1", 0)));
            try (Socket held = silent.accept()) {
                notifier.announce(wanted -> reading(0, waiting("v1", 0), waiting("v2", 0)));
                assertThat(receiver.next().body()).contains("v1");
                assertThat(receiver.next().body()).contains("v2");
                assertThat(held.getInputStream().read()).isEqualTo('P');
                assertThat(notifier.statuses().get(0).queued()).isEqualTo(2);
            }
        }
    }

    @Test
    void aReceiverIsReachedAtItsLastAddress() throws Exception {
        Receiver chat = receivers(receiver.section("chat", "slack").replace("127.0.0.1", "localhost"))
                .get(0);
        try (Loopbacks loopbacks = new Loopbacks()) {
            loopbacks.dropPackets(2, chat.url().getPort());

            assertThat(new WebhookClient(Duration.ofMinutes(1), Map.of(), Loopbacks.resolving(2, 3, 1)).test(chat))
                    .isEmpty();
        }
    }

    @Test
    void aRejectedMessageHoldsUpNoOtherOfItsOriginAndIsTriedAgain() throws Exception {
        receiver.reject("\"v1\"");
        try (Notifier notifier = start(receiver.section("tickets", "standard"))) {
            notifier.announce(wanted -> reading(0, waiting("v1", 0), waiting("v2", 0)));
            String id = receiver.next().id();
            assertThat(receiver.nextAccepted().body()).contains("\"v2\"");
            assertThat(receiver.next().id()).isEqualTo(id);
            assertThat(notifier.statuses().get(0).failing().orElseThrow().reason())
                    .isEqualTo("it answered with HTTP status 400; it accepts other messages, but not " + id);

            receiver.reject("nothing");
            assertThat(receiver.nextAccepted().id()).isEqualTo(id);
        }
    }

    /** Leaves a receiver that has answered 410 to the returned message, and would accept it now. */
    private Post disable(String section) throws Exception {
        receiver.answerWith(410);
        try (Notifier notifier = start(section)) {
            notifier.announce(wanted -> reading(0, waiting("v1", 0)));
            Post gone = receiver.next();
            while (!isDisabled(notifier)) {
                Thread.yield();
            }
            receiver.answerWith(200);
            return gone;
        }
    }

    private static boolean isDisabled(Notifier notifier) {
        return notifier.statuses()
                .get(0)
                .failing()
                .filter(ReceiverStatus.Failing::disabled)
                .isPresent();
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aReceiverThatIsGoneStaysDisabledOverARestartUntilTheOperatorReloads() throws Exception {
        String section = receiver.section("tickets", "standard");
        Post gone = disable(section);
        assertThat(directory.resolve(DisabledReceivers.NAME)).content().doesNotContain(TestReceiver.PATH);

        try (Notifier notifier = start(section)) {
            assertThat(isDisabled(notifier)).isTrue();
            notifier.retryAll();
            assertThat(receiver.next().id()).isEqualTo(gone.id());
            assertThat(directory.resolve(DisabledReceivers.NAME)).doesNotExist();
        }
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anotherUrlIsNotDisabled() throws Exception {
        String section = receiver.section("tickets", "standard");
        Post gone = disable(section);

        try (Notifier notifier = start(section.replace(TestReceiver.PATH, "/new"))) {
            assertThat(isDisabled(notifier)).isFalse();
            assertThat(receiver.next().id()).isEqualTo(gone.id());
        }
    }

    @Test
    void retryAfterIsTakenFromTheAnswer() throws Exception {
        assertThat(failureOf("HTTP/1.1 429 Slow\r\nretry-after: 120\r\nContent-Length: 0\r\n\r\n"))
                .contains(new DeliveryFailure(
                        DeliveryFailure.Kind.OVERLOADED, "it answered with HTTP status 429", Duration.ofMinutes(2)));
    }

    /** 0.7.0 discards the whole file for a field that it does not know. */
    @Test
    void theFileKeepsTheFormatOf070AndTheLogNamesWhatIsDropped() throws Exception {
        String stored = "{\"announced\":{},\"queues\":{\"silent/SLACK\":[%s]%s}}";
        String entry = "{\"id\":\"%s\",\"origin\":\"ci\",\"queuedMillis\":%d,\"body\":\"{}\"}";
        String kept = entry.formatted("msg_kept", System.currentTimeMillis());
        Path file = Files.writeString(
                directory.resolve(NotificationFile.NAME),
                stored.formatted(kept, ",\"removed/SLACK\":[" + entry.formatted("msg_orphan", 0) + "]"));
        try (LogCapture log = new LogCapture("quorate.webhooks");
                Notifier notifier = start(silentSection())) {
            assertThat(notifier.statuses().get(0).queued()).isEqualTo(1);
            assertThat(file).hasContent(stored.formatted(kept, ""));
            assertThat(log.lines()).anyMatch(line -> line.contains("dropped the message msg_orphan of ci"));
        }
    }

    @Test
    void aRedirectIsAFailureAndIsNotFollowed() throws Exception {
        receiver.answerWith(307);
        assertThat(new WebhookClient()
                        .test(receivers(receiver.section("chat", "slack")).get(0)))
                .contains("it answered with HTTP status 307");
        assertThat(receiver.unread()).hasSize(1);
    }

    @Test
    void aReceiverThatDoesNotAnswerIsGivenUp() throws Exception {
        assertThat(new WebhookClient(Duration.ofSeconds(1), Map.of(), HostResolver.SYSTEM)
                        .test(receivers(silentSection()).get(0)))
                .contains("it did not answer within 1 s");
    }

    @Test
    void theBodyOfAnAnswerIsNotAwaited() throws Exception {
        assertThat(outcomeOf("HTTP/1.1 200 OK\r\nContent-Length: 1000000000000\r\n\r\n"))
                .isEmpty();
    }

    @Test
    void aDemandForAuthenticationIsReportedByItsStatus() throws Exception {
        assertThat(outcomeOf("HTTP/1.1 401 No\r\nWWW-Authenticate: Basic realm=x\r\nContent-Length: 0\r\n\r\n"))
                .contains("it answered with HTTP status 401");
    }

    @Test
    void aMalformedAnswerLeavesNoConnectionOpen() throws Exception {
        for (String answer : List.of("HTTP/1.1 500 No\r\nContent-Length: x\r\n\r\n", "HTTP/1.1 abc\r\n\r\n")) {
            assertThat(outcomeOf(answer)).isPresent();
        }
    }

    @Test
    void aFailureQuotesNeitherTheUrlNorTheAnswer() throws Exception {
        assertThat(outcomeOf("no such hook: " + TestReceiver.PATH + "\r\n\r\n"))
                .contains("the connection broke, or its answer was not HTTP");
        Receiver gone = receivers(silentSection()).get(0);
        silent.close();
        assertThat(new WebhookClient().test(gone)).contains("no connection could be made to it");
    }

    /** Answers a test message with this text. The client must come to a result, and close the connection. */
    private Optional<String> outcomeOf(String answer) throws Exception {
        return failureOf(answer).map(DeliveryFailure::reason);
    }

    private Optional<DeliveryFailure> failureOf(String answer) throws Exception {
        Receiver target = receivers(silentSection()).get(0);
        FutureTask<Optional<DeliveryFailure>> outcome =
                new FutureTask<>(() -> new WebhookClient().post(target, "id", "{}"));
        new Thread(outcome).start();
        try (Socket socket = silent.accept()) {
            assertThat(socket.getInputStream().read()).isEqualTo('P');
            socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
            socket.setSoTimeout(60_000);
            socket.getInputStream().readAllBytes();
            return outcome.get();
        }
    }
}
