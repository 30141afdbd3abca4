package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.UnprovenException;
import io.quorate.client.VerifyingReader;
import io.quorate.modules.values.StoredValue;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Bytes;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** store.md, Verify a value. A proxy forges the answers of a real node. */
@TestInstance(Lifecycle.PER_CLASS)
class VerifiedReadTest {
    @AutoClose
    private InProcessCluster cluster;

    @AutoClose
    private LyingNode proxy;

    private Rpc honest;
    private JsonNode whileAbsent;
    private JsonNode whileOld;
    private long lastWrite;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory).developmentChain("dev").start();
        honest = new Rpc(cluster.node("alice"));
        proxy = new LyingNode(honest);
        put("other", "x");
        whileAbsent = receipt("alice/price");
        put("price", "old");
        whileOld = receipt("alice/price");
        lastWrite = put("price", "genuine");
    }

    @AfterEach
    void stopLying() {
        proxy.stopLying();
    }

    private long put(String key, String value) throws Exception {
        return honest.answer("kv.put", Map.of("key", key, "value", value))
                .requiredAt("/result/height")
                .asLong();
    }

    private JsonNode receipt(String key) throws Exception {
        return honest.answer("chain.receipt", Map.of("key", key));
    }

    /** The chain is a saved setting, as that of a profile is. */
    private CommandResult get(String arguments) {
        return CommandResult.of(
                (config, keys, reload) -> {},
                Map.of("QUORATE_CLIENT_CHAIN", "dev"),
                false,
                ("kv get " + arguments + " --rpc " + proxy.url()).split(" "));
    }

    private String refused(String arguments) {
        CommandResult result = get(arguments);
        assertThat(result.out()).isEmpty();
        assertThat(result.status()).isNotZero();
        return result.err();
    }

    @Test
    void aForgedValueIsNotPrinted() {
        String forged = Bytes.ofText("forgery").toString();
        proxy.change("kv.get", result -> result.put("value", "forgery").put("valueHex", forged));
        assertThat(get("alice/price").out()).isEqualTo("genuine");
        assertThat(get("alice/price --json").out()).contains("\"proven\" : true", "\"height\" : " + lastWrite);

        proxy.change(
                "chain.receipt",
                result -> result.put(
                        "receipt",
                        result.get("receipt")
                                .asString()
                                .replace(Bytes.ofText("genuine").toString(), forged)));
        assertThat(refused("alice/price")).contains("failed verification at check proof");
    }

    @Test
    void anAbsenceNeedsAProofForTheSameKey() throws Exception {
        assertThat(refused("alice/none")).contains("has no value, as proven");
        assertThat(get("alice/none --json").out()).contains("\"absent\" : true");

        proxy.drop("chain.receipt", receipt("alice/none"));
        assertThat(refused("alice/price")).contains("does not match the request");

        proxy.drop("chain.receipt", honest.answer("kv.get", Map.of("key", "alice/none")));
        assertThat(refused("alice/price")).contains("nothing is proven");
    }

    @Test
    void anOldReceiptIsRefused() {
        for (JsonNode old : List.of(whileAbsent, whileOld)) {
            proxy.drop("chain.receipt", old);
            assertThat(refused("alice/price --min-height " + lastWrite)).contains("must include block " + lastWrite);
            assertThat(refused("alice/price --max-age 0s")).contains("too old");
        }
        assertThat(get("alice/price --consistency stale").out()).isEqualTo("old");
    }

    @Test
    void theNodeDoesNotChooseTheMemberOrTheChain() throws Exception {
        assertThat(refused("alice/price --chain local")).contains("at check chain");

        proxy.drop("chain.receipt", receipt("bob/price"));
        assertThat(refused("price")).contains("MEMBER/NAME");
    }

    @Test
    void theJavaClientNeverGoesBackBehindWhatItHasProven() throws Exception {
        VerifyingReader reader = new VerifyingReader(
                QuorateClient.at(proxy.url()), Chains.load("dev"), Optional.empty(), Duration.ofDays(1));
        assertThat(reader.get("alice/price").entry().map(StoredValue::value)).contains(Bytes.ofText("genuine"));
        assertThat(reader.get("alice/none").entry()).isEmpty();
        assertThatThrownBy(() -> reader.get("price")).isInstanceOf(IllegalArgumentException.class);

        proxy.drop("chain.receipt", whileOld);
        assertThatThrownBy(() -> reader.get("alice/price")).isInstanceOf(UnprovenException.class);
    }

    @Test
    void aWatchContinuesAfterAnOutageWhereItWas() throws Exception {
        long first = put("watched-1", "a");
        put("watched-2", "b");
        AtomicInteger calls = new AtomicInteger();
        JsonNode onlyFirst = honest.answer("kv.watch", Map.of("prefix", "watched-", "fromHeight", first, "limit", 1));
        proxy.lie(
                "kv.watch",
                (exchange, truth) -> LyingNode.body(
                        exchange,
                        switch (calls.incrementAndGet()) {
                            case 2 -> onlyFirst.toString();
                            case 3 -> "out of order";
                            default -> truth.toString();
                        }));

        CommandResult watch =
                CommandResult.of("kv", "watch", "watched-", "--from=" + first, "--limit=2", "--rpc=" + proxy.url());

        assertThat(watch.out()).matches("\\d+ put alice/watched-1\n\\d+ put alice/watched-2\n");
        assertThat(watch.err()).contains("not proven", "retrying");
    }
}
