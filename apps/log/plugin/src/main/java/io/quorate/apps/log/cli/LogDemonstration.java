package io.quorate.apps.log.cli;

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

/** A step of the devnet's demonstration: two members append to one log, and a receipt proves the order. */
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
        long first = append(stage.node(0), "order 17 placed", "placed-" + stage.run());
        long last = append(stage.node(1), "order 17 shipped", "shipped-" + stage.run());
        DemoNode node = stage.node(2);
        var _ = node.await(
                "reading " + LOG,
                () -> client(node).read(LOG, last, 1, Duration.ZERO).entries().stream()
                        .findFirst());
        Outcome.Proven proven =
                node.prove(new AboutLog(LOG, first, Math.toIntExact(last - first + 1)), stage.genesis());
        List<LogEntry> entries = RpcClient.required(LogRange.of(proven.claim())).entries();
        stage.terminal()
                .print("  verified offline: entries " + entries.getFirst().index() + " to "
                        + entries.getLast().index() + " of " + LOG + ", signed by voting power "
                        + proven.signed() + " of " + proven.total());
    }

    /** The options of the devnet can replace the module or its settings. */
    private static boolean isShared(Genesis genesis, List<String> members) {
        return genesis.modules().stream()
                .filter(module ->
                        module.name().equals(LogModule.NAME) && module.jar().isEmpty())
                .flatMap(module -> LogAccess.find(LogModuleV3.settingsOf(module).getSharedList(), LOG).stream())
                .anyMatch(log -> log.getMembersList().containsAll(members));
    }

    private static long append(DemoNode node, String text, String id) throws InterruptedException {
        long start = System.nanoTime();
        Bytes data = Bytes.of(Encoding.utf8(text));
        long index = node.await(
                "log.append",
                () -> client(node)
                        .append(LOG, data, Optional.of(id), Optional.empty())
                        .index());
        node.printStep("appends " + Quoted.of(text), "entry " + index + " of " + LOG, start);
        return index;
    }

    private static LogClient client(DemoNode node) {
        return new LogClient(new QuorateClient(node.process().client().connection()), Optional.empty());
    }
}
