package io.quorate.system.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogClient;
import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.protocol.types.TransactionId;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A node's answers to the Java client. The first byte selects the call, and the rest is the body of the response. */
final class AnswersTarget implements FuzzTarget {
    private static final TransactionId ID = new TransactionId(Hash.ZERO);
    private static final List<ClientCall> CALLS = List.of(
            new ClientCall("kv.get", client -> client.get("k")),
            new ClientCall("chain.head", QuorateClient::chain),
            new ClientCall("chain.head", QuorateClient::time),
            new ClientCall("tx.wait", client -> client.await(ID, Optional.empty(), Duration.ZERO)),
            new ClientCall("module.list", QuorateClient::schemas),
            bound("consensus.health", ConsensusAnswers.Health.class),
            bound("log.append", LogAnswers.Appended.class),
            new ClientCall(
                    "log.read",
                    client -> new LogClient(client, Optional.empty()).read("@attested", 1, 9, Duration.ZERO)),
            bound("log.agreement", LogAnswers.LogAgreement.class));

    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final QuorateClient client =
            QuorateClient.at("http://127.0.0.1:" + server.getLocalPort()).with(Consistency.STALE);
    private final Path scratch;
    private volatile byte[] response;

    private interface Invocation {
        Object on(QuorateClient client) throws RpcErrorException, IOException, InterruptedException;
    }

    private record ClientCall(String method, Invocation invocation) {}

    AnswersTarget(Path scratch) throws IOException {
        this.scratch = scratch;
        Thread thread = new Thread(this::serve, "fuzzed-node");
        thread.setDaemon(true);
        thread.start();
    }

    private static ClientCall bound(String method, Class<? extends Record> type) {
        return new ClientCall(method, client -> client.call(method, Json.object(), type));
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                socket.setTcpNoDelay(true);
                BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
                long length = 0;
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                        length = Long.parseLong(
                                line.substring(line.indexOf(':') + 1).strip());
                    } else if (line.isEmpty()) {
                        in.skip(length);
                        socket.getOutputStream().write(response);
                    }
                }
            } catch (IOException e) {
                // The client has dropped the connection, or the target is closed.
            }
        }
    }

    @Override
    public List<byte[]> seeds() throws Exception {
        try (RpcHarness node = new RpcHarness(
                        scratch, RpcHarness.defaults(), new FakeNode().withModules(FuzzMembers.modules()))
                .withLedger()) {
            RpcConnection real = QuorateClient.at(
                            "http://127.0.0.1:" + node.server.address().getPort())
                    .connection();
            String written = real.call("kv.put", Json.object().put("key", "k").put("value", "v"), Duration.ZERO)
                    .get("txId")
                    .asString();
            ObjectNode log = Json.object().put("log", "@attested");
            Map<String, ObjectNode> parameters = Map.of(
                    "kv.get",
                    Json.object().put("key", "k"),
                    "tx.wait",
                    Json.object().put("id", written),
                    "log.append",
                    log.deepCopy().put("data", "v").put("id", "i"),
                    "log.read",
                    log,
                    "log.agreement",
                    log);
            List<String> seeds = new ArrayList<>();
            for (int i = 0; i < CALLS.size(); i++) {
                String method = CALLS.get(i).method();
                JsonNode result = real.call(method, parameters.getOrDefault(method, Json.object()), Duration.ZERO);
                seeds.add((char) i + "{\"result\":" + result.toString().replace(written, ID.toString()) + "}");
                if (method.equals("kv.get")) {
                    seeds.add(
                            (char) i + "{\"error\":{\"code\":-32003,\"message\":\"absent\",\"data\":" + result + "}}");
                }
            }
            return seeds.stream().map(seed -> seed.getBytes(UTF_8)).toList();
        }
    }

    @Override
    public boolean accepts(byte[] input) throws InterruptedException {
        if (input.length == 0) {
            return false;
        }
        int length = input.length - 1;
        byte[] head = ("HTTP/1.1 200 OK\r\nContent-Length: " + length + "\r\n\r\n").getBytes(UTF_8);
        response = ByteBuffer.allocate(head.length + length)
                .put(head)
                .put(input, 1, length)
                .array();
        try {
            CALLS.get(Byte.toUnsignedInt(input[0]) % CALLS.size()).invocation().on(client);
            return true;
        } catch (RpcErrorException | IOException documented) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
