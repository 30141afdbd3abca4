package io.quorate.cli.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.ValidatorLine;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.NodeAnswers.Peer;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.LiveScreen;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.AccessException;
import io.quorate.client.RpcErrorException;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate top}: shows a node and the other validators, and redraws every second. */
@Command(
        name = "top",
        header = "Watch a node: block rate, current view, and each validator's last vote.",
        description = {"Redraws every second until Ctrl-C. If the output is not a terminal, prints once and exits.", ""
        },
        footer = {"", "Example:", "  quorate top --rpc http://127.0.0.1:9945"})
public final class TopCommand implements Callable<Integer> {
    private static final int REDRAW_SECONDS = 1;

    private final Terminal terminal;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    public TopCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * One sample of a node's state.
     *
     * @param nanos when, by this process's clock
     */
    record Reading(long nanos, ConsensusReport state, Validators validators, Peers peers, Health health) {
        static Reading of(RpcClient client) throws RpcErrorException, IOException, InterruptedException {
            return new Reading(
                    System.nanoTime(),
                    client.tryCall("consensus.state", Json.object(), ConsensusReport.class),
                    client.tryCall("consensus.validators", Json.object(), Validators.class),
                    client.tryCall("net.peers", Json.object(), Peers.class),
                    client.tryCall("consensus.health", Json.object(), Health.class));
        }

        private long height() {
            return state.finalizedHeight().number();
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        RpcClient client = node.client();
        Reading first = client.typed("top", unused -> Reading.of(client));
        ObjectNode all = Json.object();
        all.set("consensus", Json.of(first.state()));
        all.set("validators", Json.of(first.validators()));
        all.set("network", Json.of(first.peers()));
        if (node.printed(all, terminal)) {
            return 0;
        }
        if (!terminal.interactive()) {
            lines(client.shown(), first, Optional.empty()).forEach(terminal::show);
            return 0;
        }
        watch(client, first);
        return 0;
    }

    private void watch(RpcClient client, Reading first) throws InterruptedException {
        LiveScreen screen = new LiveScreen(terminal);
        Reading last = first;
        while (true) {
            TimeUnit.SECONDS.sleep(REDRAW_SECONDS);
            List<String> lines;
            try {
                Reading now = Reading.of(client);
                lines = lines(client.shown(), now, Optional.of(last));
                last = now;
            } catch (IOException | RpcErrorException e) {
                if (e instanceof IOException failure && AccessException.isPermanent(failure)) {
                    throw client.unreachable(failure);
                }
                lines = List.of("no response from " + client.shown() + "; retrying");
            }
            screen.draw(
                    lines.stream().map(line -> line.replaceAll("\\p{C}", "?")).toList(),
                    line -> line == 0 ? LiveScreen.BOLD : LiveScreen.PLAIN);
        }
    }

    /** @param before an earlier reading, to compute rates */
    static List<String> lines(String url, Reading now, Optional<Reading> before) {
        List<String> lines = new ArrayList<>();
        ConsensusReport state = now.state();
        lines.add(StatusText.self(state, now.health()) + " at " + url);
        lines.add("height " + now.height() + before.map(last -> rate(last, now)).orElse("")
                + (state.syncTarget().isPresent()
                        ? ", catching up to " + state.syncTarget().orElseThrow()
                        : "")
                + ", " + state.pendingTransactions() + " pending transactions");
        lines.add("epoch " + state.epoch() + ", view " + state.view() + ", leader "
                + state.leader().label() + ", waiting for " + state.waitingFor());
        lines.add("");
        lines.add(line("validator", "power", "last vote", "connected", "height", "received", "sent"));
        Map<PeerId, Peer> others = new LinkedHashMap<>();
        now.peers().peers().forEach(peer -> others.put(peer.id(), peer));
        for (ValidatorLine validator : now.validators().validators()) {
            Optional<Peer> peer = others.values().stream()
                    .filter(other -> other.consensusKey().equals(Optional.of(validator.publicKey())))
                    .findFirst();
            peer.ifPresent(found -> others.remove(found.id()));
            boolean isSelf = state.self().equals(Optional.of(validator.member()));
            lines.add(line(
                    validator.member().label(),
                    validator.power(),
                    validator
                            .lastVote()
                            .map(vote -> String.format(Locale.ROOT, "%.1f s ago", vote.agoMillis() / 1e3))
                            .orElse("not yet"),
                    isSelf
                            ? "self"
                            : peer.filter(found -> !StatusText.isSilent(found))
                                    .map(found -> found.direction())
                                    .orElse(now.health().wrongKey().contains(validator.member()) ? "wrong key" : "no"),
                    isSelf
                            ? "" + now.height()
                            : peer.map(found -> Long.toString(found.finalizedHeight()))
                                    .orElse(""),
                    peer.map(found -> PeersCommand.bytes(found.bytesIn())).orElse(""),
                    peer.map(found -> PeersCommand.bytes(found.bytesOut())).orElse("")));
        }
        if (!others.isEmpty()) {
            lines.add("and " + others.size() + " other peers: see quorate peers");
        }
        return lines;
    }

    private static String rate(Reading before, Reading now) {
        double seconds = (now.nanos() - before.nanos()) / 1e9;
        return String.format(Locale.ROOT, ", %.1f blocks/s", (now.height() - before.height()) / seconds);
    }

    private static String line(Object... parts) {
        return String.format(Locale.ROOT, "%-16s %7s %14s %-9s %9s %9s %9s", parts)
                .stripTrailing();
    }
}
