package io.quorate.cli;

import static io.quorate.cli.CliJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.RpcErrorException;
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
        header = "Watch a node: its rate, the current view, and when each validator was heard.",
        description = {"Redraws every second until Ctrl-C. If the output is no terminal, prints once and ends.", ""},
        footer = {"", "Example:", "  quorate top --rpc http://127.0.0.1:9945"})
final class TopCommand implements Callable<Integer> {
    private static final int REDRAW_SECONDS = 1;

    private final Terminal terminal;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    TopCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * What a node said at one moment.
     *
     * @param nanos when, by this process's clock
     */
    record Reading(long nanos, JsonNode state, JsonNode validators, JsonNode peers, JsonNode health) {
        static Reading of(RpcClient client) throws RpcErrorException, IOException, InterruptedException {
            return new Reading(
                    System.nanoTime(),
                    client.tryCall("consensus.state", CliJson.object()),
                    client.tryCall("consensus.validators", CliJson.object()),
                    client.tryCall("net.peers", CliJson.object()),
                    client.tryCall("consensus.health", CliJson.object()));
        }

        private long height() {
            return state.path("finalizedHeight").asLong();
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        RpcClient client = node.client();
        Reading first = client.typed("top", unused -> Reading.of(client));
        ObjectNode all = CliJson.object();
        all.set("consensus", first.state());
        all.set("validators", first.validators());
        all.set("network", first.peers());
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
                lines = List.of("no answer from " + client.shown() + "; trying again");
            }
            screen.draw(
                    lines.stream().map(line -> line.replaceAll("\\p{C}", "?")).toList(),
                    line -> line == 0 ? LiveScreen.BOLD : LiveScreen.PLAIN);
        }
    }

    /** @param before an earlier reading, to compute rates */
    static List<String> lines(String url, Reading now, Optional<Reading> before) {
        List<String> lines = new ArrayList<>();
        JsonNode state = now.state();
        lines.add(StatusText.self(state, now.health()) + " at " + url);
        lines.add("height " + now.height() + before.map(last -> rate(last, now)).orElse("")
                + (state.hasNonNull("syncTarget") ? ", catching up to " + text(state, "syncTarget") : "")
                + ", " + text(state, "pendingTransactions") + " transactions wait");
        lines.add("epoch " + text(state, "epoch") + ", view " + text(state, "view") + ", led by "
                + StatusText.member(state.path("leader"))
                + ", waits for " + text(state, "waitingFor"));
        lines.add("");
        lines.add(line("validator", "power", "heard in epoch", "connected", "height", "received", "sent"));
        Map<String, JsonNode> others = new LinkedHashMap<>();
        now.peers().path("peers").forEach(peer -> others.put(text(peer, "id"), peer));
        for (JsonNode validator : now.validators().path("validators")) {
            Optional<JsonNode> peer = others.values().stream()
                    .filter(other -> text(other, "validatorKey").equals(text(validator, "publicKey")))
                    .findFirst();
            peer.ifPresent(found -> others.remove(text(found, "id")));
            boolean isSelf = validator.path("index").asInt(-1)
                    == state.path("self").path("index").asInt(-2);
            lines.add(line(
                    StatusText.member(validator),
                    text(validator, "power"),
                    heard(validator.path("lastVote")),
                    isSelf
                            ? "itself"
                            : peer.filter(found -> !StatusText.isSilent(found))
                                    .map(found -> text(found, "direction"))
                                    .orElse(hasWrongKey(validator, now.health()) ? "wrong key" : "no"),
                    isSelf
                            ? "" + now.height()
                            : peer.map(found -> text(found, "finalizedHeight")).orElse(""),
                    peer.map(found -> PeersCommand.bytes(found.path("bytesIn").asLong()))
                            .orElse(""),
                    peer.map(found -> PeersCommand.bytes(found.path("bytesOut").asLong()))
                            .orElse("")));
        }
        if (!others.isEmpty()) {
            lines.add("and " + others.size() + " other peers: see quorate peers");
        }
        return lines;
    }

    private static boolean hasWrongKey(JsonNode validator, JsonNode health) {
        return StatusText.listed(health, "wrongKey", validator).isPresent();
    }

    private static String rate(Reading before, Reading now) {
        double seconds = (now.nanos() - before.nanos()) / 1e9;
        return String.format(Locale.ROOT, ", %.1f blocks/s", (now.height() - before.height()) / seconds);
    }

    private static String heard(JsonNode vote) {
        return vote.hasNonNull("agoMillis")
                ? String.format(
                        Locale.ROOT, "%.1f s ago", vote.path("agoMillis").asLong() / 1e3)
                : "not yet";
    }

    private static String line(String... parts) {
        return String.format(Locale.ROOT, "%-16s %7s %14s %-9s %9s %9s %9s", (Object[]) parts)
                .stripTrailing();
    }
}
