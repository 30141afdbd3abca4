package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.json.JsonStyle;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** client-rules.md: against nodes that answer by a script. */
@Timeout(120)
class FailoverTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String DOWN = "http://127.0.0.1:1";
    private static final String STALE = "'error':{'code':-32012,'message':'stale'}";
    private static final String FULL = "'error':{'code':-32001,'data':{'code':'MEMPOOL_FULL'}}";
    private static final String OVERLOADED_CHAIN =
            "'error':{'code':-32001,'data':{'code':'MEMPOOL_FULL','retryAfterMillis':1000}}";
    private static final String VALUE =
            "'result':{'key':'k','valueHex':'61','owner':'0a','height':2,'asOf':{'height':9,'timeMillis':5,'stale':false,"
                    + "'chainId':'" + "0a".repeat(32) + "'}}";
    private static final String LAGS = "'error':{'code':-32012,'message':'lags','data':{'lagging':true}}";
    private static final String LAGS_FOR_WRITE =
            "'error':{'code':-32001,'data':{'code':'OVERLOADED','txId':'a','lagging':true}}";
    private static final String DROP = "";

    private final List<HttpServer> servers = new ArrayList<>();
    private final Transaction transaction =
            new LedgerChain().transaction(DevelopmentKeys.ALICE.operator().signer(), KvCalls.delete("alice/a"));

    /** @param calls the parameters of all calls except probes */
    private record Scripted(String url, List<JsonNode> calls) {}

    /**
     * A node that answers probes as a fresh or a stale one does, and other calls in this order; the last answer
     * repeats.
     */
    private Scripted node(String... answers) throws IOException {
        List<JsonNode> calls = new CopyOnWriteArrayList<>();
        String url = serve(call -> {
            String answer = answers[Math.min(calls.size(), answers.length - 1)];
            if (!call.path("method").asString().equals("chain.upgrade")) {
                calls.add(call.path("params"));
            } else if (!answer.equals(STALE)) {
                answer = "'result':{}";
            }
            return answer;
        });
        return new Scripted(url, calls);
    }

    private String serve(Function<JsonNode, String> answers) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            JsonNode request = JSON.readTree(exchange.getRequestBody());
            // A scripted answer to a batch numbers its calls from 1.
            String answer = Pattern.compile("'id':(\\d)")
                    .matcher(answers.apply(request))
                    .replaceAll(id -> "'id':"
                            + request.path(Integer.parseInt(id.group(1)) - 1).get("id"));
            if (!answer.equals(DROP)) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write((answer.startsWith("[") ? answer : "{" + answer + "}")
                                .replace('\'', '"')
                                .getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** An honest node whose chain is at height 9. */
    private String nodeAtNine() throws IOException {
        return serve(call -> call.at("/params/minHeight").asLong() > 9 ? STALE : VALUE);
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private static List<JsonNode> putInOrder(String... urls) {
        RpcConnection connection = new RpcConnection(
                Stream.of(urls)
                        .map(url -> new RpcConnection.Node(url, Optional.empty()))
                        .toList(),
                Duration.ofSeconds(60));
        return connection
                .callInOrder("kv.put", Collections.nCopies(3, RpcConnection.parameters()), ForkJoinPool.commonPool())
                .join();
    }

    @Test
    void aBatchOfWritesYieldsTheResultsBeforeItsFirstFailure() throws IOException {
        String answers = "[{'id':1,'result':7},{'id':2," + FULL + "},{'id':3,'result':9}]";
        assertThat(putInOrder(DOWN, node(answers).url()))
                .extracting(JsonNode::asInt)
                .containsExactly(7);
    }

    @Test
    void aBatchOfWritesFailsIfItsFirstCallOrTheWholeRequestDoes() throws IOException {
        for (String answer : List.of("[{'id':1," + FULL + "},{'id':2,'result':8}]", FULL)) {
            String url = node(answer).url();
            assertThatThrownBy(() -> putInOrder(url)).hasCauseInstanceOf(RpcErrorException.class);
        }
        String shuffled = node("[{'id':2,'result':8},{'id':1,'result':7}]").url();
        assertThatThrownBy(() -> putInOrder(shuffled)).hasMessageContaining("another request");
    }

    private String status(String status) {
        return "'result':{'id':'" + transaction.id() + "','status':'" + status + "'}";
    }

    private String executed() {
        return "'result':{'id':'" + transaction.id()
                + "','status':'EXECUTED','height':7,'receipt':{'ok':true,'results':[]}}";
    }

    private static JsonNode call(QuorateClient client, String method) throws Exception {
        return client.connection().call(method, RpcConnection.parameters(), Duration.ZERO);
    }

    @Test
    void readsAtTheNextNodeIncludeEarlierWritesAndReads() throws Exception {
        Scripted first = node(executed(), STALE);
        Scripted second = node(VALUE);
        QuorateClient client = QuorateClient.at(first.url(), second.url());

        client.submit(transaction, Duration.ZERO);
        assertThat(client.get("k"))
                .isEqualTo(new Reading(Optional.of(Bytes.ofText("a")), new Height(9), new BlockTime(5)));
        client.with(Consistency.LINEARIZABLE).get("k");
        client.with(Consistency.STALE).get("k");

        assertThat(second.calls())
                .extracting(call -> call.path("consistency").asString() + " "
                        + call.path("minHeight").asLong())
                .containsExactly("bounded 7", "linearizable 9", "stale 0");
        assertThat(first.calls())
                .as("the client stays with the node that answers")
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv.get", "kv.put", "tx.submit"})
    void aNodeThatLagsIsAskedAgainIfNoOtherAnswers(String method) throws Exception {
        Scripted lagging = node(LAGS, LAGS_FOR_WRITE, VALUE);
        Scripted full = node(FULL);

        assertThat(call(QuorateClient.at(lagging.url(), full.url(), DOWN), method)
                        .has("key"))
                .isTrue();

        assertThat(lagging.calls()).hasSize(3);
        assertThat(full.calls()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'result':{'asOf':{'chainId':'ID'}}", "'error':{'code':-32012,'data':{'chainId':'ID'}}"})
    void aConnectionThatResumesFromAPositionStaysOnItsChain(String later) throws Exception {
        String first = "'result':{'asOf':{'chainId':'" + "0a".repeat(32) + "'}}";
        QuorateClient client = QuorateClient.at(
                node(first, first, later.replace("ID", "0b".repeat(32))).url(),
                node(first).url());
        call(client, "kv.watch");
        client.connection().stayOnChain();

        call(client, "kv.watch");

        assertThatThrownBy(() -> call(client, "kv.watch")).isInstanceOf(HistoryChangedException.class);
    }

    @Test
    void aNodeThatLagsIsNotAwaitedIfAnotherAnswers() throws Exception {
        Scripted lagging = node(LAGS);

        QuorateClient.at(lagging.url(), node(VALUE).url()).get("k");

        assertThat(lagging.calls()).hasSize(1);
    }

    @Test
    void aLastingLagIsReportedBeforeTheTimeout() throws Exception {
        QuorateClient client = QuorateClient.at(node(LAGS).url());

        assertThatThrownBy(() -> client.get("k")).hasMessage("lags").hasNoSuppressedExceptions();
    }

    @Test
    void aWriteSkipsNodesThatAreStaleOrHaveSentNothing() throws Exception {
        Scripted stale = node(STALE);
        QuorateClient client = QuorateClient.at(
                DOWN,
                stale.url(),
                node(FULL).url(),
                node("'result':{'height':4}").url());

        call(client, "kv.put");

        assertThat(stale.calls()).isEmpty();
        assertThat(client.connection().height()).isEqualTo(new Height(4));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DROP,
                "'error':{'code':-32002}",
                "'error':{'code':-32603}",
                "'error':{'code':-32005,'data':{'txId':'a'}}",
                "'error':{'code':-32012,'data':{'txId':'a'}}",
                "'error':{'code':-32012,'data':{'txId':'a','lagging':true}}"
            })
    void aCallThatMayHaveTakenEffectIsNotRepeated(String answer) throws Exception {
        Scripted first = node(answer);
        Scripted second = node(VALUE);
        for (String method : List.of("kv.put", "chain.unknown", "system.register", "net.ban")) {
            assertThatThrownBy(() -> call(QuorateClient.at(DOWN, first.url(), second.url()), method))
                    .isInstanceOfAny(IOException.class, RpcErrorException.class);
        }
        assertThat(first.calls()).hasSize(4);
        assertThat(second.calls()).isEmpty();
    }

    @Test
    void transactionIsResubmittedToTheNextNodeIfOneDoesNotFinalizeIt() throws Exception {
        Scripted last = node(executed());
        QuorateClient client =
                QuorateClient.at(node(DROP).url(), node(status("PENDING")).url(), last.url());

        assertThat(client.submit(transaction, Duration.ofSeconds(30))).isInstanceOf(Submission.Final.class);
        assertThat(last.calls().get(0).path("transaction").asString())
                .isEqualTo(JsonStyle.BASE64.format(transaction.bytes()));
    }

    /** Were any of these nodes awaited for its share of the timeout, the call would take days. */
    @Test
    void anAsynchronousSubmissionFailsOverAtOnce() throws Exception {
        List<RpcConnection.Node> nodes = Stream.of(
                        DOWN,
                        node(DROP).url(),
                        node(STALE).url(),
                        node(FULL).url(),
                        node(executed()).url())
                .map(url -> new RpcConnection.Node(url, Optional.empty()))
                .toList();
        QuorateClient client = new QuorateClient(new RpcConnection(nodes, Duration.ofDays(100)));

        assertThat(client.submitAsync(transaction, Duration.ofMinutes(1), ForkJoinPool.commonPool())
                        .get())
                .isInstanceOf(Submission.Final.class);
        assertThat(client.connection().height()).isEqualTo(new Height(7));
    }

    @Test
    void cancellingASubmissionClosesItsSocket() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Future<Submission> call = QuorateClient.at("http://127.0.0.1:" + server.getLocalPort())
                    .submitAsync(transaction, Duration.ofDays(1), ForkJoinPool.commonPool());
            try (Socket socket = server.accept()) {
                socket.setSoTimeout(60_000);
                assertThat(socket.getInputStream().read()).isEqualTo('P');
                call.cancel(false);
                assertThatCode(socket.getInputStream()::readAllBytes).doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aCallFailsIfItsExecutorRejectsIt() throws Exception {
        Future<Submission> call = QuorateClient.at(node(executed()).url())
                .submitAsync(transaction, Duration.ZERO, step -> {
                    throw new RejectedExecutionException();
                });

        assertThatThrownBy(call::get).hasCauseInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void aRefusalDoesNotHideThatAnotherNodeMayHaveTheTransaction() throws Exception {
        Duration wait = Duration.ofSeconds(30);
        assertThatThrownBy(() ->
                        QuorateClient.at(node(DROP).url(), node(FULL).url()).submit(transaction, wait))
                .isInstanceOf(IOException.class);
        assertThat(QuorateClient.at(node(status("PENDING")).url(), node(FULL).url())
                        .submit(transaction, wait))
                .isInstanceOf(Submission.Pending.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'code':-32603", "'code':-32005,'data':{'txId':'a'}"})
    void aRefusalDoesNotHideAnErrorAfterWhichTheTransactionMayExecute(String error) throws Exception {
        String open = node("'error':{'message':'open'," + error + "}").url();
        String refusing = node("'error':{'code':-32001,'data':{'code':'TOO_MANY_PENDING'}}")
                .url();
        for (QuorateClient client : List.of(
                QuorateClient.at(open, refusing), QuorateClient.at(node(FULL).url(), open))) {
            assertThatThrownBy(() -> client.submit(transaction, Duration.ZERO)).hasMessage("open");
        }
    }

    @Test
    void aFullDiskSendsTheClientToTheNextNodeButAUsedUpBudgetSaysWhenToRetry() throws Exception {
        QuorateClient client = QuorateClient.at(
                node("'error':{'code':-32001,'data':{'code':'DISK_FULL'}}").url(),
                node("'error':{'code':-32001,'data':{'code':'BUDGET_EXHAUSTED','retryAfterMillis':1500}}")
                        .url(),
                node(status("PENDING")).url());

        assertThatThrownBy(() -> client.submit(transaction, Duration.ZERO))
                .isInstanceOfSatisfying(
                        RpcErrorException.class,
                        refusal -> assertThat(refusal.retryAfter()).contains(Duration.ofMillis(1_500)));
    }

    @Test
    void anOverloadedChainGetsAWriteOnlyOnce() throws Exception {
        QuorateClient client = QuorateClient.at(
                node(OVERLOADED_CHAIN).url(), node(status("PENDING")).url());

        assertThatThrownBy(() -> client.submit(transaction, Duration.ZERO)).isInstanceOf(RpcErrorException.class);
    }

    @Test
    void aPendingWriteIsAwaitedWhereItIsOnceTheChainIsOverloaded() throws Exception {
        Scripted third = node(OVERLOADED_CHAIN);
        QuorateClient client = QuorateClient.at(
                node(status("PENDING"), executed()).url(),
                node(OVERLOADED_CHAIN).url(),
                third.url());

        assertThat(client.submit(transaction, Duration.ofSeconds(10))).isInstanceOf(Submission.Final.class);
        assertThat(third.calls()).isEmpty();
    }

    @Test
    void aNodeOfAnOverloadedChainIsNotProbedBeforeEachWrite() throws Exception {
        List<String> methods = new CopyOnWriteArrayList<>();
        String url = serve(call -> {
            methods.add(call.path("method").asString());
            return call.path("method").asString().equals("tx.submit") ? OVERLOADED_CHAIN : executed();
        });
        Session session = new Session(
                List.of(new RpcConnection.Node(url, Optional.empty()), new RpcConnection.Node(DOWN, Optional.empty())),
                () -> 0);

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> submit(session, Duration.ofSeconds(30))).isInstanceOf(RpcErrorException.class);
        }

        assertThat(methods).containsExactly("chain.upgrade", "tx.submit", "tx.submit");
    }

    /** One of the two nodes lies, or the expiry is wrong. Only after EXPIRED would the caller sign again. */
    @Test
    void executedStatusTakesPrecedenceOverExpired() throws Exception {
        assertThat(ask(status("EXECUTED"), status("EXPIRED"))).isInstanceOf(Submission.Pruned.class);
    }

    @Test
    void aNodeThatRefusesCannotMakeTheNextOneWaitForAFalseHeight() throws Exception {
        Scripted honest = node(VALUE);
        Scripted lying = node("'error':{'code':-32012,'data':{'asOf':{'height':1000000}}}");

        QuorateClient.at(lying.url(), honest.url()).get("k");

        assertThat(honest.calls().get(0).path("minHeight").asLong()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv.get", "kv.put"})
    void aFalseHeightIsCorrectedByTheNextNode(String method) throws Exception {
        String lying = node(VALUE.replace("'height':9", "'height':" + Long.MAX_VALUE), STALE)
                .url();
        QuorateClient client = QuorateClient.at(lying, nodeAtNine(), DOWN);
        client.get("k");

        call(client, method);

        assertThat(client.connection().height()).isEqualTo(new Height(9));
    }

    @Test
    void aHeightThatTheApplicationDemandsIsNeverCorrected() throws Exception {
        QuorateClient client = QuorateClient.at(
                node(VALUE.replace("'height':9", "'height':99"), STALE).url(), nodeAtNine());
        client.get("k");
        client.connection().observe(new Height(10));

        assertThatThrownBy(() -> client.get("k")).hasMessage("stale");
    }

    @Test
    void aNodeThatIsSkippedCannotLowerTheHeight() throws Exception {
        String lying = serve(call -> call.at("/params/consistency").asString().equals("linearizable")
                ? "'result':{'asOf':{'height':1}}"
                : STALE);
        Scripted honest = node(VALUE);
        QuorateClient client = QuorateClient.at(node(executed(), STALE).url(), lying, honest.url());
        client.submit(transaction, Duration.ZERO);

        client.get("k");

        assertThat(honest.calls().get(0).path("minHeight").asLong()).isEqualTo(7);
    }

    @Test
    void aWriteThatLostItsResultIsSeenByLaterReads() throws Exception {
        QuorateClient client = QuorateClient.at(
                node("'error':{'code':-32005,'data':{'txId':'a','height':4}}").url());

        assertThatThrownBy(() -> call(client, "kv.put")).isInstanceOf(RpcErrorException.class);
        assertThat(client.connection().height()).isEqualTo(new Height(4));
    }

    @Test
    void theMostInformativeStatusIsReturned() throws Exception {
        assertThat(ask(status("UNKNOWN"), status("UNKNOWN"))).isInstanceOf(Submission.Unknown.class);
        assertThat(ask(status("UNKNOWN"), status("PENDING"))).isInstanceOf(Submission.Pending.class);
        assertThat(ask(status("UNKNOWN"), status("EXPIRED"))).isInstanceOf(Submission.Expired.class);
        assertThat(ask(status("EXECUTED"), status("PENDING"))).isInstanceOf(Submission.Pruned.class);
        assertThat(ask(status("EXECUTED"), executed())).isInstanceOf(Submission.Final.class);
    }

    private Submission ask(String first, String second) throws Exception {
        return QuorateClient.at(node(first).url(), node(second).url()).await(transaction, Duration.ZERO);
    }

    /** With a timeout for each node, this would take 1,000 s. The request is too long for the buffers of a socket. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void nodesThatNeverReadShareOneTimeout(String scheme) throws Exception {
        try (ServerSocket deaf = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress())) {
            RpcConnection.Node node =
                    new RpcConnection.Node(scheme + "://127.0.0.1:" + deaf.getLocalPort(), Optional.empty());
            RpcConnection connection = new RpcConnection(Collections.nCopies(1_000, node), Duration.ofSeconds(1));
            assertThatThrownBy(() -> connection.call(
                            "kv.get", RpcConnection.parameters().put("key", "k".repeat(8 << 20)), Duration.ZERO))
                    .isInstanceOf(HttpTimeoutException.class);
        }
    }

    @Test
    void anEndlessAnswerEndsAtTheDeadlineOfAView() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread endless = new Thread(() -> {
                try (Socket socket = server.accept()) {
                    while (true) {
                        socket.getOutputStream()
                                .write("HTTP/1.1 102 Processing\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                    }
                } catch (IOException e) {
                    // the client has given up
                }
            });
            endless.start();
            RpcConnection patient = new RpcConnection(
                    "http://127.0.0.1:" + server.getLocalPort(), Duration.ofDays(1), Optional.empty());
            assertThatThrownBy(() -> new QuorateClient(patient.within(Duration.ofMillis(300)))
                            .await(transaction, Duration.ofMinutes(1)))
                    .isInstanceOf(HttpTimeoutException.class);
        }
    }

    @Test
    void aNodeThatHasJustFinalizedIsNotProbedBeforeASubmissionThatWaits() throws Exception {
        List<String> methods = new CopyOnWriteArrayList<>();
        String url = serve(call -> {
            methods.add(call.path("method").asString());
            return executed();
        });
        AtomicLong nanos = new AtomicLong();
        Session session = new Session(
                List.of(new RpcConnection.Node(url, Optional.empty()), new RpcConnection.Node(DOWN, Optional.empty())),
                nanos::get);
        Duration wait = Duration.ofSeconds(30);
        submit(session, wait);
        methods.clear();

        submit(session, wait);
        assertThat(methods).containsExactly("tx.submit");

        methods.clear();
        submit(session, Duration.ZERO);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        submit(session, wait);
        assertThat(methods).containsExactly("chain.upgrade", "tx.submit", "chain.upgrade", "tx.submit");
    }

    private static void submit(Session session, Duration wait) throws Exception {
        new FailoverCall(
                        session,
                        Consistency.BOUNDED,
                        "tx.submit",
                        RpcConnection.parameters(),
                        Duration.ofMinutes(1),
                        wait)
                .run();
    }
}
