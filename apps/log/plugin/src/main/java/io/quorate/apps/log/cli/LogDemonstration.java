package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogLibrary;
import io.quorate.apps.log.client.LogRange;
import io.quorate.chain.module.Encoding;
import io.quorate.cli.devnet.DemoNode;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.modules.log.LogAccess;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A step of the devnet's demonstration: two members append to one log, a receipt proves the order, and a private log hides an entry. */
final class LogDemonstration implements Demonstration {
    private static final String LOG = LogLibrary.DEVELOPMENT_LOG;

    @Override
    public String description() {
        return "Members append to one log, and a receipt proves the order (quorate log append, receipt, verify).";
    }

    @Override
    public void run(Stage stage) throws InterruptedException {
        if (!isShared(
                stage.genesis(), List.of(stage.node(0).name(), stage.node(1).name()))) {
            stage.terminal()
                    .print("  This step needs the log " + LOG
                            + ". To see it, start a new devnet with the default module log.");
            return;
        }
        long first = append(stage.node(0), LOG, "order 17 placed", "placed-" + stage.run());
        long last = append(stage.node(1), LOG, "order 17 shipped", "shipped-" + stage.run());
        DemoNode node = stage.node(2);
        var _ = entry(node, new AboutLog(LOG, last, 1));
        Outcome.Proven proven =
                node.prove(new AboutLog(LOG, first, Math.toIntExact(last - first + 1)), stage.genesis());
        List<LogEntry> entries = RpcClient.required(LogRange.of(proven.claim())).entries();
        stage.terminal()
                .print("  verified offline: entries " + entries.getFirst().index() + " to "
                        + entries.getLast().index() + " of " + LOG + ", signed by voting power "
                        + proven.signed() + " of " + proven.total());
        if (stage.node(0)
                .await("log.get", () -> Optional.of(client(stage.node(0)).get(LOG)))
                .hasBatches()) {
            showPrivateLog(stage);
        }
    }

    private static void showPrivateLog(Stage stage) throws InterruptedException {
        DemoNode owner = stage.node(0);
        DemoNode reader = stage.node(1);
        DemoNode other = stage.node(2);
        String log = owner.name() + "/+prices";
        ObjectNode terms = Json.object()
                .put("log", log)
                .put("retentionMillis", Duration.ofDays(1).toMillis());
        terms.putArray("writers");
        terms.putArray("readers").add(reader.name());
        var _ = owner.await("log.share", () -> Optional.of(owner.call("log.share", terms)));
        long index = append(owner, log, "order 17 costs 950", "price-" + stage.run());
        LogEntry read = entry(reader, new AboutLog(log, index, 1).disclosed());
        LogEntry stored = entry(other, new AboutLog(log, index, 1));
        stage.terminal()
                .print("  the log is private: " + reader.name() + " reads "
                        + Quoted.of(read.dataHex().toText()) + ", and " + other.name() + " only "
                        + stored.dataHex().length() + " encrypted bytes");
    }

    private static LogEntry entry(DemoNode node, AboutLog about) throws InterruptedException {
        return node.await(
                "reading " + about.log(),
                () -> client(node).read(about, Duration.ZERO).entries().stream().findFirst());
    }

    /** The options of the devnet can replace the module or its settings. */
    private static boolean isShared(Genesis genesis, List<String> members) {
        return genesis.modules().stream()
                .filter(module ->
                        module.name().equals(LogModule.NAME) && module.jar().isEmpty())
                .flatMap(module -> LogAccess.find(LogModuleV3.settingsOf(module).getSharedList(), LOG).stream())
                .anyMatch(log -> log.getMembersList().containsAll(members));
    }

    private static long append(DemoNode node, String log, String text, String id) throws InterruptedException {
        long start = System.nanoTime();
        Bytes data = Bytes.of(Encoding.utf8(text));
        long index = node.await(
                "log.append",
                () -> client(node)
                        .append(log, data, Optional.of(id), Optional.empty())
                        .index());
        node.printStep("appends " + Quoted.of(text), "entry " + index + " of " + log, start);
        return index;
    }

    private static LogClient client(DemoNode node) {
        return new LogClient(new QuorateClient(node.process().client().connection()), Optional.empty());
    }
}
