package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.LogRange;
import io.quorate.cli.CommandResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.client.VerifyingReader;
import io.quorate.modules.log.LogTables;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** log.md, Receipts. A proxy forges the answers of a real node, whose log has the entries a, b, c and d. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VerifiedLogTest {
    private static final String BEGINS_AT_4 = """
            {"jsonrpc": "2.0", "error": {"code": -32003, "message": "", "data": {"code": "TRIMMED", "oldest": 4}}}""";

    @AutoClose
    private InProcessCluster cluster;

    @AutoClose
    private LyingNode proxy;

    private Rpc honest;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory).developmentChain("dev").start();
        honest = new Rpc(cluster.node("alice"));
        proxy = new LyingNode(honest);
        for (String data : List.of("a", "b", "c", "d")) {
            honest.result("log.append", Map.of("log", "@shared", "data", data));
        }
    }

    @AfterEach
    void stopLying() {
        proxy.stopLying();
    }

    /** The chain is a saved setting, as that of a profile is. */
    private CommandResult run(String command) {
        return CommandResult.of(
                (config, keys, reload) -> {},
                Map.of("QUORATE_CLIENT_CHAIN", "dev"),
                false,
                ("log " + command + " @shared --rpc=" + proxy.url()).split(" "));
    }

    private void assertCaught(String message) {
        for (String command : List.of("read", "follow")) {
            CommandResult result = run(command + " --limit=4");
            assertThat(result.out()).isEmpty();
            assertThat(result.status()).isOne();
            assertThat(result.err()).contains(message);
        }
    }

    /** Changes every receipt that has entries of the log, and seals it again. */
    private void forge(UnaryOperator<Receipt.Entries> change) {
        proxy.change("chain.receipt", result -> {
            Receipt real = StoredForms.receipt(
                    HexFormat.of().parseHex(result.get("receipt").asString()));
            Receipt.Entries claim = (Receipt.Entries) real.claim();
            if (claim.runs().stream().noneMatch(run -> run.values().size() > 1)) {
                return result;
            }
            Receipt forged =
                    new Receipt(real.checkpoint(), real.steps(), real.descent(), change.apply(claim), real.seal());
            return Json.of(ChainAnswers.EncodedReceipt.of(forged.sealed(StoredForms.seal(forged))));
        });
    }

    private void forgePredecessors(Consumer<List<byte[]>> change) {
        forge(claim -> {
            Receipt.Run run = claim.runs().getFirst();
            List<byte[]> entries = new ArrayList<>(run.values());
            byte[] last = entries.removeLast();
            change.accept(entries);
            entries.add(last);
            return new Receipt.Entries(
                    claim.entries(), List.of(), List.of(new Receipt.Run(entries, run.siblings(), List.of())));
        });
    }

    @Test
    void aForgedReadIsNotPrinted() {
        proxy.change("log.read", result -> {
            result.withObject("/entries/0").put("data", "x").put("dataHex", "78");
            return result;
        });
        forgePredecessors(unchanged -> {});

        assertThat(run("follow --limit=4").out()).isEqualTo("a\nb\nc\nd\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anAlteredEntryIsCaught(int at) {
        forgePredecessors(entries -> entries.set(
                at,
                LogTables.ENTRIES.decode(entries.get(at)).toBuilder()
                        .setData(ByteString.copyFromUtf8("x"))
                        .build()
                        .toByteArray()));

        assertCaught("at check links");
    }

    @Test
    void anAlteredLastEntryIsCaught() {
        forge(claim -> {
            byte[] last = claim.runs().getFirst().values().getLast();
            last[last.length - 1] = 'x';
            return claim;
        });

        assertCaught("at check links");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aDroppedEntryIsCaught(int at) {
        forgePredecessors(entries -> entries.remove(at));

        assertCaught("does not match the request");
    }

    @Test
    void swappedEntriesAreCaughtEvenIfTheyAreNumberedAgain() {
        forgePredecessors(entries -> {
            Collections.swap(entries, 0, 1);
            for (int at = 0; at < 2; at++) {
                entries.set(
                        at,
                        LogTables.ENTRIES.decode(entries.get(at)).toBuilder()
                                .setIndex(at + 1)
                                .build()
                                .toByteArray());
            }
        });

        assertCaught("at check links");
    }

    @Test
    void aReaderGoesOnToTheNextNodeAfterAForgedReceipt() {
        forgePredecessors(List::clear);

        CommandResult read = CommandResult.of(
                "log",
                "read",
                "@shared",
                "--chain=dev",
                "--rpc=" + proxy.url() + "," + cluster.node("alice").rpcUrl());

        assertThat(read.out()).as("%s", read).isEqualTo("a\nb\nc\nd\n");
    }

    @Test
    void aHiddenEndIsCaught() {
        forge(claim -> new Receipt.Entries(claim.entries().subList(0, 1)));

        assertCaught("does not match the request");
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "follow", "read --since=1h", "read --last=4"})
    void aFalseClaimThatEntriesWereDeletedSkipsNone(String command) {
        proxy.lie("chain.receipt", (exchange, truth) -> {
            Receipt real = StoredForms.receipt(
                    HexFormat.of().parseHex(truth.at("/result/receipt").asString()));
            boolean hasEarlyEntry =
                    LogRange.of(real.claim()).orElseThrow().entries().stream().anyMatch(entry -> entry.index() < 4);
            LyingNode.body(exchange, hasEarlyEntry ? BEGINS_AT_4 : truth.toString());
        });

        CommandResult result = run(command + " --limit=1");

        assertThat(result.out()).isEmpty();
        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("proves that it begins at index 1");
    }

    @Test
    void anErrorInPlaceOfTheProofOfADeletionProvesNothing() {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        proxy.lie(
                "chain.receipt",
                (exchange, truth) ->
                        LyingNode.body(exchange, isFirst.getAndSet(false) ? truth.toString() : BEGINS_AT_4));

        assertThat(run("read").err()).contains("does not prove it");
    }

    @Test
    void aCommandAsksForALeanAnswerAndARawCallDoesNot() throws Exception {
        List<Boolean> lean = new CopyOnWriteArrayList<>();
        proxy.lie("log.read", (exchange, truth) -> {
            lean.add(exchange.getRequestURI().getQuery().contains("&lean=true"));
            truth.at("/result/entries").forEach(entry -> ((ObjectNode) entry).remove("dataHex"));
            LyingNode.body(exchange, truth.toString());
        });

        assertThat(CommandResult.of("log", "read", "@shared", "--limit=1", "--json", "--rpc=" + proxy.url())
                        .out())
                .contains("\"data\":\"a\",\"dataHex\":\"61\"");
        assertThat(lean).containsOnly(true);

        lean.clear();
        new RpcConnection(proxy.url(), Duration.ofMinutes(1), Optional.empty())
                .call("log.read", Json.object().put("log", "@shared"), Duration.ZERO);
        assertThat(lean).containsOnly(false);
    }

    @Test
    void aNodeCannotChooseTheLogThatIsExported(@TempDir Path directory) throws Exception {
        proxy.drop("chain.receipt", honest.answer("chain.receipt", Map.of("log", "alice/empty")));

        CommandResult result =
                CommandResult.of("log", "export", "@shared", "--out=" + directory + "/log", "--rpc=" + proxy.url());

        assertThat(result.status()).isOne();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void anExportIsNoApproval(@TempDir Path directory) {
        Cli.succeed(directory, "log export @shared --out DIR/log --rpc " + proxy.url());
        String verify = "verify " + directory + "/log --chain dev --policy " + "ab".repeat(32);

        CommandResult result = CommandResult.of((verify + " --request r --file " + directory + "/log").split(" "));

        assertThat(result.status()).isOne();
        assertThat(result.out()).startsWith("NOT APPROVED");
        assertThat(CommandResult.of(verify.split(" ")).status()).isEqualTo(2);
        assertThat(Cli.run(verify + " --request r --log @shared").err()).contains("give only one of");
    }

    @Test
    void theReceiptOfAnotherLogIsCaught() throws Exception {
        proxy.drop("chain.receipt", honest.answer("chain.receipt", Map.of("log", "alice/empty", "fromIndex", 1)));

        assertCaught("does not match the request");
    }

    @Test
    void aCommandWritesOnlyToItsSavedChain() {
        for (String line : List.of(
                "log append astray x",
                "log trim @shared --before 2",
                "vote --decision astray --value yes --instance i")) {
            CommandResult result = CommandResult.of(
                    (config, keys, reload) -> {},
                    Map.of("QUORATE_CLIENT_CHAIN", "local"),
                    false,
                    (line + " --rpc=" + cluster.node("alice").rpcUrl()).split(" "));

            assertThat(result.status()).as(result.err()).isOne();
            assertThat(result.err()).contains("has done nothing", "--chain from QUORATE_CLIENT_CHAIN");
        }
    }

    @Test
    void aClientThatKnowsItsChainWritesToNoOther() {
        Genesis other = Chains.load("local");
        List<Consumer<QuorateClient>> ways =
                List.of(client -> client.connection().requireChain(other.chain()), client -> {
                    var _ = new VerifyingReader(client, other, Optional.empty(), Duration.ofMinutes(5));
                });
        for (Consumer<QuorateClient> way : ways) {
            QuorateClient client = QuorateClient.at(cluster.node("alice").rpcUrl());
            way.accept(client);

            assertThatThrownBy(() -> new LogClient(client, Optional.empty())
                            .append("astray", Bytes.of(new byte[1]), Optional.of("id"), Optional.empty()))
                    .isInstanceOfSatisfying(RpcErrorException.class, refusal -> {
                        assertThat(refusal.code()).isEqualTo(RpcErrorException.CHAIN_MISMATCH);
                        assertThat(refusal.mayHaveTakenEffect()).isFalse();
                    });
        }
    }

    @Test
    void aWriteThatAnotherChainRefusesGoesToTheNextNode() throws Exception {
        String node = cluster.node("alice").rpcUrl();
        QuorateClient client =
                QuorateClient.at(node + "/?chainId=" + Chains.load("local").chain(), node);

        assertThat(new LogClient(client, Optional.empty())
                        .append("passed-on", Bytes.of(new byte[1]), Optional.empty(), Optional.empty())
                        .index())
                .contains(1L);
    }
}
