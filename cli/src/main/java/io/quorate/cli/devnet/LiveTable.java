package io.quorate.cli.devnet;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.cli.terminal.LiveScreen;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.node.config.OperatorException;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Shows the state of a devnet's validators. On a terminal, redraws a table every second; otherwise prints a line every
 * ten seconds.
 */
final class LiveTable {
    private static final long REDRAW_MILLIS = 1_000;
    private static final int REDRAWS_PER_LINE = 10;

    private final Terminal terminal;
    private final Devnet devnet;
    private final List<FinalityGauge> gauges = new ArrayList<>();
    private final LiveScreen screen;

    LiveTable(Terminal terminal, Devnet devnet) {
        this.terminal = terminal;
        this.devnet = devnet;
        this.screen = new LiveScreen(terminal);
        devnet.validators().forEach(validator -> gauges.add(new FinalityGauge(validator.metricsUrl())));
    }

    /** Runs until the devnet is closed or the thread is interrupted. */
    void run() throws InterruptedException {
        terminal.print("Press Ctrl-C to stop all validators. Dashboard: http://"
                + devnet.validators().get(0).rpcAddress() + "/ (each validator serves one at its RPC address)");
        terminal.print("");
        for (int round = 0; !devnet.isClosed(); round++) {
            for (String line : devnet.exitMessages()) {
                screen.clear();
                terminal.print(line);
            }
            if (devnet.allExited()) {
                throw OperatorException.failure("all validators have stopped");
            }
            if (terminal.interactive()) {
                redraw();
            } else if (round % REDRAWS_PER_LINE == 0) {
                String line = summary();
                if (!devnet.isClosed()) {
                    terminal.print(line);
                }
            }
            TimeUnit.MILLISECONDS.sleep(REDRAW_MILLIS);
        }
    }

    /** A validator's row. Values are empty if the validator does not answer. */
    record Row(
            String name,
            String height,
            String view,
            String peers,
            String finality,
            String rpc,
            String metrics,
            boolean up) {}

    private List<Row> rows() throws InterruptedException {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < gauges.size(); i++) {
            ValidatorProcess validator = devnet.validators().get(i);
            try {
                ConsensusReport state =
                        validator.client().tryCall("consensus.state", Json.object(), ConsensusReport.class);
                Peers peers = validator.client().tryCall("net.peers", Json.object(), Peers.class);
                rows.add(new Row(
                        validator.name(),
                        state.finalizedHeight().toString(),
                        state.epoch() + "/" + state.view(),
                        Integer.toString(peers.count()),
                        gauges.get(i).read(),
                        validator.rpcAddress(),
                        validator.metricsAddress(),
                        true));
            } catch (IOException | RpcErrorException e) {
                rows.add(new Row(
                        validator.name(),
                        validator.isAlive() ? "no answer" : "stopped",
                        "",
                        "",
                        "",
                        validator.rpcAddress(),
                        validator.metricsAddress(),
                        false));
            }
        }
        return rows;
    }

    /** A header line and a line for each validator. Fits 79 characters with the names that a devnet uses. */
    static List<String> lines(List<Row> rows) {
        Row head = new Row("validator", "height", "view", "peers", "finality", "RPC", "metrics", true);
        int name = Stream.concat(Stream.of(head), rows.stream())
                .mapToInt(row -> row.name().length())
                .max()
                .getAsInt();
        String format = "%-" + name + "s %9s %9s %5s %8s %-15s %s";
        return Stream.concat(Stream.of(head), rows.stream())
                .map(row -> String.format(
                        Locale.ROOT,
                        format,
                        row.name(),
                        row.height(),
                        row.view(),
                        row.peers(),
                        row.finality(),
                        row.rpc(),
                        row.metrics()))
                .toList();
    }

    private void redraw() throws InterruptedException {
        List<Row> rows = rows();
        if (devnet.isClosed()) {
            return; // otherwise validators that are being stopped would be shown as missing
        }
        screen.draw(lines(rows), line -> {
            if (line == 0) {
                return LiveScreen.BOLD;
            }
            return rows.get(line - 1).up() ? LiveScreen.PLAIN : LiveScreen.RED;
        });
    }

    private String summary() throws InterruptedException {
        StringBuilder line = new StringBuilder(LocalTime.now(ZoneId.systemDefault())
                .truncatedTo(ChronoUnit.SECONDS)
                .toString());
        for (Row row : rows()) {
            line.append("  ").append(row.name()).append(": ");
            line.append(
                    row.up()
                            ? "height " + row.height() + ", view " + row.view() + ", " + row.peers() + " peers"
                            : row.height());
        }
        return line.toString();
    }
}
