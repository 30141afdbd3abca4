package io.quorate.api.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Operation;
import io.quorate.cli.CommandResult;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** findings.md, A faulty module: what the operator and the sender learn of the bugs in a jar that is not metered. */
@Tag("full")
class FaultyModuleReportsTest {
    private static final String LOOPS = "faulty.loops";
    private static final String SOURCE = """
            import com.google.protobuf.*;
            import io.quorate.chain.module.*;

            public class Faulty implements ChainModule<Empty, StringValue, Empty, Empty> {
                static final Empty NONE = Empty.getDefaultInstance();
                public ModuleSchema<Empty, StringValue, Empty, Empty> schema() {
                    return ModuleSchema.of("faulty", 1, NONE, StringValue.getDefaultInstance(), NONE, NONE);
                }
                public Empty execute(CallContext context, StringValue call) {
                    if (call.getValue().equals("recurse")) return execute(context, call);
                    while (Boolean.getBoolean("faulty.loops")) java.util.concurrent.locks.LockSupport.parkNanos(9_000_000);
                    return NONE;
                }
                public Message query(ReadContext context, Empty query) { return NONE; }
            }
            """;

    @TempDir
    private Path directory = Path.of("");

    private InProcessCluster start() throws IOException, InterruptedException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        ModuleSources.compile(classes, Files.writeString(directory.resolve("Faulty.java"), SOURCE));
        Map<String, byte[]> entries = ModuleSources.entries(classes);
        entries.put("META-INF/services/" + ChainModule.class.getName(), "Faulty".getBytes(StandardCharsets.UTF_8));
        ModuleJar jar = ModuleJar.read(Files.write(directory.resolve("faulty.jar"), ModuleSources.jar(entries)));
        Genesis genesis = Chains.load("dev")
                .withModules(List.of(jar.spec(jar.load().getFirst().schema())));
        return InProcessCluster.in(directory)
                .validators("alice")
                .fullNodes("observer")
                .genesis(json -> json.put("delta", "100ms")
                        .put("blockInterval", "200ms")
                        .set("modules", GenesisFormat.tree(genesis).get("modules")))
                .setting("module", jar.file().toString())
                .start();
    }

    private static CommandResult run(ClusterNode node, String... words) {
        return CommandResult.of(Stream.concat(Stream.of(words), Stream.of("--rpc=" + node.rpcUrl()))
                .toArray(String[]::new));
    }

    private static JsonNode callWithTheNodesTimeout(ClusterNode node, String call) throws Exception {
        String body = """
                {"jsonrpc": "2.0", "id": 1, "method": "module.call", "params": {"module": "faulty", "call": "%s"}}""";
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.rpcUrl()))
                    .POST(HttpRequest.BodyPublishers.ofString(body.formatted(call)));
            return Json.read(http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray())
                    .body());
        }
    }

    @Test
    void aCallThatDoesNotReturnIsNamedMeanwhileAndAfterACrash() throws Exception {
        try (LogCapture log = new LogCapture("quorate.module");
                InProcessCluster cluster = start()) {
            ClusterNode alice = cluster.node("alice");
            Path marks = cluster.basePath("alice").resolve(BasePath.EXECUTING);
            System.setProperty(LOOPS, "true");
            CompletableFuture<FinalTransaction> call = alice.submit(Operation.of("faulty", StringValue.of("loop")));
            String diagnosis;
            byte[] atCrash;
            try {
                cluster.await("the log names the call", () -> !log.lines().isEmpty());
                diagnosis = run(alice, "diagnose").out();
                atCrash = Files.readAllBytes(marks);
            } finally {
                System.clearProperty(LOOPS);
            }
            String culprit = "transaction "
                    + cluster.succeed(call).block().transactions().getFirst().id()
                    + " of member alice, which calls module faulty";
            assertThat(log.lines().getFirst()).contains(culprit, "Faulty.execute(Faulty.java:");
            assertThat(diagnosis).contains("stuck in a module", culprit).doesNotContain("retry in");

            cluster.stop("alice");
            Files.write(marks, atCrash);
            assertThat(run(cluster.start("alice"), "diagnose").out()).contains("ended in the midst of " + culprit);
            assertThat(log.lines().getLast()).contains("ended in the midst of " + culprit);
        }
    }

    @Test
    void theSenderOfADroppedCallLearnsWhyAtAValidatorAndAtAFullNode() throws Exception {
        try (LogCapture _ = new LogCapture("quorate.module");
                InProcessCluster cluster = start()) {
            ClusterNode observer = cluster.start("observer");
            cluster.awaitConnected();
            cluster.awaitBlocks(2);

            JsonNode error = callWithTheNodesTimeout(observer, "recurse").path("error");
            assertThat(error.path("message").asString()).contains("the leaders finalize blocks without it");

            String id = error.at("/data/txId").asString();
            ClusterNode alice = cluster.node("alice");
            assertThat(run(alice, "tx", id, "--expiry=" + (System.currentTimeMillis() + 60_000))
                            .out())
                    .contains("PENDING", "this validator has dropped it");
            assertThat(run(alice, "diagnose").out())
                    .contains("module faulty overflowed the stack in execute", id + " of member alice");
        }
    }
}
