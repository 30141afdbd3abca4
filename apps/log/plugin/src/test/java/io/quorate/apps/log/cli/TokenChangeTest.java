package io.quorate.apps.log.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.cli.CommandResult;
import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.rpc.methods.MemberInstance;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** rpc-access.md, Changing a token: {@code quorate token create --change} on a real node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class TokenChangeTest {
    private static final int WRITERS = 12;

    @AutoClose
    private InProcessCluster cluster;

    private Path directory;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        cluster = InProcessCluster.in(directory.resolve("cluster"))
                .developmentChain("dev")
                .start();
    }

    private String run(int status, String line) {
        String rpc =
                line.startsWith("key ") ? "" : " --rpc=" + cluster.node("alice").rpcUrl();
        CommandResult result = CommandResult.of((line.replace("DIR", directory.toString()) + rpc).split(" "));
        assertThat(result.status()).as("%s: %s", line, result).isEqualTo(status);
        return status == 0 ? result.out() : result.err();
    }

    private Optional<MemberInstance> instance(String name) {
        return MemberInstance.find(cluster.node("alice").node().blocks().state(), "alice/" + name);
    }

    @Test
    void noAppendFailsOrIsRepeatedWhileItsTokenGainsLogs() throws Exception {
        run(0, "token create shop --scope append:orders --out DIR/shop");
        RpcClient shop = RpcClient.at(
                cluster.node("alice").rpcUrl(),
                Credentials.of(Optional.of(directory.resolve("shop")), Optional.empty(), Map.of()));
        List<Long> indexes = Collections.synchronizedList(new ArrayList<>());
        AtomicBoolean changing = new AtomicBoolean(true);
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        List<Future<Boolean>> writers = IntStream.range(0, WRITERS)
                .mapToObj(any -> threads.submit(() -> {
                    while (changing.get()) {
                        // Without an id, so that nothing hides an append that takes effect twice.
                        var append = Json.object().put("log", "orders").put("data", "x");
                        indexes.add(shop.call("log.append", append, Appended.class)
                                .index()
                                .orElseThrow());
                    }
                    return true;
                }))
                .toList();
        try {
            String change = "token create shop --change --scope append:orders";
            for (String log : List.of("returns", "refunds", "invoices")) {
                int before = indexes.size();
                cluster.await(
                        "appends",
                        () -> indexes.size() > before + WRITERS
                                || writers.stream().anyMatch(Future::isDone));
                change += ",append:" + log;
                assertThat(run(0, change)).startsWith("changed token shop").contains("alice/" + log);
            }
        } finally {
            changing.set(false);
            threads.shutdown();
        }
        for (Future<Boolean> writer : writers) {
            writer.get();
        }

        String token = " x --rpc-token-file DIR/shop";
        assertThat(run(0, "log append orders" + token)).contains("entry " + (indexes.size() + 1) + " ");
        run(0, "log append invoices" + token);
    }

    @Test
    void aLogIsTakenAwayWithoutTheChain() {
        run(0, "token create till --scope append:sales,append:tips --out DIR/till");
        run(0, "instance revoke till");

        run(0, "token create till --change --scope append:sales");

        assertThat(run(1, "log append tips x --rpc-token-file DIR/till"))
                .contains("requires the scope append:alice/tips");
        assertThat(run(1, "token create till --change --scope append:sales,append:tips"))
                .contains("is revoked");
        assertThat(instance("till").orElseThrow().revoked()).isTrue();
    }

    @Test
    void aChangeThatIsRefusedLeavesTheTokenAndItsInstanceAsTheyWere() {
        run(0, "token create depot --scope append:stock --out DIR/depot");
        run(0, "token create wide --scope write:depot --out DIR/wide");
        run(0, "key generate --purpose=instance --no-passphrase --base-path=DIR --name=own");
        run(0, "instance register own --prefix own --key-file DIR/keystore/own.json");
        run(0, "token create own --scope append:own --out DIR/own");
        List<Object> before = List.of(run(0, "token list"), instance("depot"), instance("own"));
        String more = "token create depot --change --scope append:stock,append:more";
        String nine = IntStream.range(0, 8).mapToObj(i -> ",append:log" + i).collect(Collectors.joining());

        assertThat(run(1, more)).contains("token wide, whose rights would change", "--prefix stock --prefix more");
        assertThat(run(1, more + nine)).contains("more than 8 prefixes");
        assertThat(run(1, more + " --expires 2001-01-01T00:00:00Z")).contains("must be in the future");
        assertThat(run(2, more + " --out DIR/other")).contains("keeps the secret");
        assertThat(run(1, "token create own --change --scope append:own,append:more"))
                .contains("this node does not have its key");
        assertThat(run(1, "token create typo --change --scope append:more")).contains("has no token");
        assertThat(run(1, "token create wide --scope append:more --out DIR/other"))
                .contains("exists", "--change");
        assertThat(run(2, "token create --confirm")).contains("only --confirm-all");

        assertThat(List.of(run(0, "token list"), instance("depot"), instance("own")))
                .isEqualTo(before);
        assertThat(List.of(instance("typo"), instance("wide"))).allMatch(Optional::isEmpty);
    }
}
