package io.quorate.node.rpc;

import io.quorate.api.application.Applications;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Settings;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.node.rpc.server.TokenMethods;
import io.quorate.protocol.limits.LimitTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Runs an RPC server on a free port over a {@link FakeNode}. Its monotonic clock moves only when the test moves it. */
public final class RpcHarness implements AutoCloseable {
    public static final JsonMapper JSON = new JsonMapper();

    public final FakeNode node;
    final AtomicLong nanos = new AtomicLong();
    /** Processor time of all threads, set by the test. */
    final AtomicLong cpuNanos = new AtomicLong();

    public final RpcServer server;
    private final Map<String, RpcMethod> methods;
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build();
    private int lastId;

    public RpcHarness(Path directory) {
        this(directory, defaults());
    }

    public RpcHarness(Path directory, RpcConfig config) {
        this(directory, config, new FakeNode());
    }

    public RpcHarness(Path directory, RpcConfig config, FakeNode node) {
        this.node = node;
        node.limitBy(clocks());
        InstanceKeys keys = new InstanceKeys(
                Keystore.open(directory.resolve("instances")),
                Optional.empty(),
                DevelopmentKeys.ALICE.operator().signer(),
                SignatureSchemes.ed25519(),
                config.calls().instanceKeys());
        try {
            server = RpcServer.start(config, node, keys, Applications.all(NodePlugin.class), clocks());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        methods = described(config, keys);
    }

    private Clocks clocks() {
        return new Clocks(node.clock(), nanos::get, cpuNanos::get);
    }

    /** A second instance of the server's methods, to look up the errors they declare. */
    private Map<String, RpcMethod> described(RpcConfig config, InstanceKeys keys) {
        List<RpcMethod> all = new ArrayList<>(
                MethodsFixture.methods(node, keys, new Workers(1, 1, new LimitTree(Clocks.system())), config));
        all.addAll(RpcFunctions.of(new TokenMethods(config.access().tokens(), List.of(), name -> name, node.clock()))
                .toList());
        return Discovery.withDiscovery(all, "test").stream()
                .collect(Collectors.toMap(RpcMethod::name, Function.identity()));
    }

    public static RpcConfig defaults() {
        return withSettings(Map.of());
    }

    /** The defaults, with these settings of applications. */
    public static RpcConfig withSettings(Map<String, String> options) {
        return RpcConfig.at(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Settings.of(Optional.empty(), Map.of(), options));
    }

    /** As on a chain that is not for development, with this secret as the operator's token. */
    public static RpcConfig.Access requiring(String secret) {
        return requiring(Tokens.inMemory().withOperator(secret));
    }

    /** As on a chain that is not for development: every caller needs one of these tokens. */
    public static RpcConfig.Access requiring(Tokens tokens) {
        return new RpcConfig.Access(Set.of(), Set.of(), tokens, false, false, Optional.empty());
    }

    /** Limits with another timeout for finality. */
    public static RpcConfig.Calls withFinalityTimeout(Duration timeout) {
        RpcConfig.Calls calls = RpcConfig.Calls.DEFAULT;
        return new RpcConfig.Calls(
                calls.batch(), calls.workers(), calls.queued(), calls.waiting(), timeout, calls.instanceKeys());
    }

    public RpcHarness withLedger() {
        node.execute(
                Applications.modules().chain(node.genesis(), SignatureSchemes.ed25519(), SignatureSchemes.ed25519()));
        return this;
    }

    public void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.address().getPort() + path))
                .timeout(Duration.ofSeconds(30));
    }

    HttpResponse<String> send(HttpRequest request) {
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    HttpResponse<String> get(String path) {
        return send(request(path).build());
    }

    HttpResponse<String> post(String body) {
        return send(request("/").POST(HttpRequest.BodyPublishers.ofString(body)).build());
    }

    /** Posts a body and returns the response. */
    public JsonNode answer(String body) {
        return parse(post(body).body());
    }

    /** Calls a method and returns the response. Single quotes in {@code params} become double quotes. */
    public JsonNode call(String method, String params) {
        ObjectNode call = JSON.createObjectNode()
                .put("jsonrpc", "2.0")
                .put("id", ++lastId)
                .put("method", method);
        call.set("params", parse(params.replace('\'', '"')));
        return answer(call.toString());
    }

    /** The result of a call that must succeed. */
    public JsonNode result(String method, String params) {
        JsonNode answer = call(method, params);
        if (!answer.has("result")) {
            throw new AssertionError(method + " failed: " + answer);
        }
        return answer.get("result");
    }

    /**
     * The error of a call that must fail. The method must declare the code, unless it is one of JSON-RPC's generic
     * ones.
     */
    public JsonNode error(String method, String params) {
        JsonNode answer = call(method, params);
        if (!answer.has("error")) {
            throw new AssertionError(method + " did not fail: " + answer);
        }
        int code = answer.at("/error/code").asInt();
        boolean declared = Optional.ofNullable(methods.get(method)).stream()
                .flatMap(known -> known.failures().stream())
                .anyMatch(failure -> failure.number() == code);
        if (code > ErrorCode.INVALID_REQUEST.number() && !declared) {
            throw new AssertionError(method + " fails in a way that it does not declare: " + answer);
        }
        return answer.get("error");
    }

    public static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JacksonException e) {
            throw new AssertionError("no JSON: " + json, e);
        }
    }

    /** Sends raw bytes and returns the response's first line; empty if the connection was closed without a response. */
    Optional<String> raw(byte[] bytes) {
        try (Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(bytes);
            socket.getOutputStream().flush();
            return Optional.ofNullable(
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                            .readLine());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    Optional<String> raw(String text) {
        return raw(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() {
        server.close();
    }
}
