package io.quorate.cli.rpc;

import io.quorate.api.rpc.AsOf;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Consistency;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Height;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Options that say how recent a read must be (consistency.md, Clients). */
public final class ConsistencyOptions {
    @Option(
            names = "--consistency",
            paramLabel = "LEVEL",
            description = "bounded: fails if the node knows it is stale. stale: the node's current state,"
                    + " however old. linearizable: reflects every completed write, and spends"
                    + " storage budget. Default: bounded.")
    private Optional<String> level = Optional.empty();

    @Option(
            names = "--min-height",
            paramLabel = "N",
            description = "Wait until the node has this block, such as that of a write at another node.")
    private long minHeight;

    /**
     * The client for reads. They are linearizable only on request, because such a read fails without storage budget.
     */
    public RpcClient forRead(RpcClient client) {
        Consistency chosen = level();
        if (minHeight < 0) {
            throw OperatorException.usage("--min-height " + minHeight + ": must not be negative");
        }
        if (minHeight > 0 && chosen == Consistency.STALE) {
            throw OperatorException.usage("--min-height cannot be combined with --consistency stale");
        }
        client.connection().observe(new Height(minHeight));
        return client.with(chosen);
    }

    public Consistency level() {
        return level.map(ConsistencyOptions::parse).orElse(Consistency.BOUNDED);
    }

    private static Consistency parse(String text) {
        return Stream.of(Consistency.values())
                .filter(each -> each.label().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        OperatorException.usage("--consistency " + text + ": expected bounded, stale or linearizable"));
    }

    /** Warns on standard error if a result comes from a stale node. */
    public static void warnIfStale(AsOf asOf, Terminal terminal) {
        if (asOf.stale()) {
            terminal.err()
                    .println("quorate: stale read, as of block "
                            + asOf.height() + " at "
                            + Instant.ofEpochMilli(asOf.timeMillis().millis()));
        }
    }
}
