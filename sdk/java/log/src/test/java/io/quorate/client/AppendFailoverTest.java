package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.json.Json;
import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.protocol.types.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** client-rules.md: an append whose outcome is unknown, against nodes that answer by a script. */
class AppendFailoverTest {
    private static final String LOST = "";
    private static final String TIMED_OUT = "'error':{'code':-32002,'data':{'txId':'a'}}";
    private static final String REPEATED =
            "'result':{'log':'@l','outcome':'repeated','index':1,'height':2,'txId':'" + "00".repeat(32) + "'}";

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> appendedAt = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private String node(String member, String answerToAppend) throws IOException {
        return node(member, answerToAppend, batch -> "'error':{'code':-32601}");
    }

    private String node(String member, String answerToAppend, Function<JsonNode, String> answerToBatch)
            throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String answer = "'result':{'member':'" + member + "'}";
            JsonNode call = Json.read(exchange.getRequestBody().readAllBytes());
            if (call.path("method").asString().equals("log.append")) {
                appendedAt.add(member);
                answer = answerToAppend;
            } else if (call.path("method").asString().equals("log.appendBatch")) {
                answer = answerToBatch.apply(call.get("params"));
            }
            if (!answer.equals(LOST)) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(("{" + answer + "}").replace('\'', '"').getBytes(UTF_8));
            }
            exchange.close();
        });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static Optional<Long> append(Optional<String> id, String first, String... others) throws Exception {
        return new LogClient(QuorateClient.at(first, others), Optional.empty())
                .append("@l", Bytes.ofText("x"), id, Optional.empty())
                .index();
    }

    @ParameterizedTest
    @ValueSource(strings = {LOST, TIMED_OUT})
    void withAnIdItIsRepeatedOnlyAtTheSameMember(String failure) throws Exception {
        assertThat(append(Optional.of("id"), node("anna", failure), node("ben", REPEATED), node("anna", REPEATED)))
                .contains(1L);
        assertThat(appendedAt).containsExactly("anna", "anna");
    }

    @ParameterizedTest
    @ValueSource(strings = {LOST, TIMED_OUT})
    void itFailsWithoutAnIdOrWithoutAnotherNodeOfTheMember(String failure) throws Exception {
        String first = node("anna", failure);
        String own = node("anna", REPEATED);
        String foreign = node("ben", REPEATED);

        assertThatThrownBy(() -> append(Optional.empty(), first, own))
                .isInstanceOfAny(IOException.class, RpcErrorException.class);
        assertThatThrownBy(() -> append(Optional.of("id"), first, foreign))
                .isInstanceOfAny(IOException.class, RpcErrorException.class);
        assertThat(appendedAt).containsExactly("anna", "anna");
    }

    /** Takes one entry of each batch, and loses the answer for that with this id. */
    private String batching(String member, String lostId) throws IOException {
        return node(member, LOST, batch -> {
            if (!batch.path("member").asString(member).equals(member)) {
                return "'error':{'code':-32006}";
            }
            String id = batch.at("/entries/0/id").asString();
            appendedAt.add(member + " " + id);
            return id.equals(lostId)
                    ? LOST
                    : "'result':{'log':'@l','member':'" + member + "','entries':[{'outcome':'appended','index':" + id
                            + "}],'height':2,'txId':'" + "00".repeat(32) + "'}";
        });
    }

    private static List<Long> appendAll(QuorateClient client, String... ids) throws Exception {
        List<Long> indexes = new ArrayList<>();
        List<NewEntry> entries =
                Stream.of(ids).map(id -> new NewEntry(id, Bytes.ofText("x"))).toList();
        new LogClient(client, Optional.empty()).appendAll("@l", entries, AppendConditions.NONE, outcome -> {
            indexes.add(outcome.index().orElseThrow());
            client.connection().failOver();
        });
        return indexes;
    }

    @Test
    void allBatchesGoToOneMemberAndALostOneIsRepeated() throws Exception {
        QuorateClient client = QuorateClient.at(batching("anna", ""), batching("ben", ""), batching("anna", "2"));

        assertThat(appendAll(client, "1", "2")).containsExactly(1L, 2L);
        assertThat(appendedAt).containsExactly("anna 1", "anna 2", "anna 2");
    }

    /** Refuses a call with more entries than this, as a proxy with a low limit does. */
    private String limitedTo(int most, List<Integer> sizes) throws IOException {
        return node("anna", LOST, batch -> {
            int size = batch.get("entries").size();
            sizes.add(size);
            return size > most
                    ? "'error':{'code':-32602}"
                    : "'result':{'log':'@l','member':'anna','entries':["
                            + String.join(",", Collections.nCopies(size, "{'outcome':'appended','index':1}"))
                            + "],'height':2,'txId':'" + "00".repeat(32) + "'}";
        });
    }

    @Test
    void callsGrowWhileTheySucceedAndALargeOneThatFailsIsRepeatedSmaller() throws Exception {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        String[] ids = IntStream.range(0, 2_100).mapToObj(Integer::toString).toArray(String[]::new);

        assertThat(appendAll(QuorateClient.at(limitedTo(600, sizes)), ids)).hasSize(2_100);
        assertThat(sizes).containsExactly(256, 512, 1_024, 256, 512, 564);
    }

    @Test
    void twoEntriesWithOneIdKeepAllFromBeingSent() throws Exception {
        QuorateClient client = QuorateClient.at(batching("anna", ""));

        assertThatThrownBy(() -> appendAll(client, "1", "2", "1")).isInstanceOf(IllegalArgumentException.class);
        assertThat(appendedAt).isEmpty();
    }
}
