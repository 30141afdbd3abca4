package io.quorate.cli.status;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.NodeAnswers.Added;
import io.quorate.api.rpc.NodeAnswers.Banned;
import io.quorate.api.rpc.NodeAnswers.Peer;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.api.text.Durations;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.config.OperatorException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate peers}: lists the peers of a node, adds one, or bans one. */
@Command(
        name = "peers",
        header = "List, add or ban the peers of a node.",
        footer = {
            "",
            "Examples:",
            "  quorate peers",
            "  quorate peers add /dns4/node.example.org/tcp/30333/p2p/PEER_ID",
            "  quorate peers ban PEER_ID --time 2h"
        })
public final class PeersCommand extends ClientCommand<Peers> {
    private final Terminal terminal;

    public PeersCommand(Terminal terminal) {
        super(terminal);
        this.terminal = terminal;
    }

    @Override
    protected Peers execute(RpcClient client, Terminal terminal) throws InterruptedException {
        return client.call("net.peers", Peers.class);
    }

    @Override
    protected void show(Peers answer, Terminal terminal) {
        if (answer.peers().isEmpty()) {
            terminal.show("no peers: see quorate diagnose");
            return;
        }
        terminal.show(line(
                "validator",
                "direction",
                "height",
                "received",
                "sent",
                "penalty",
                "version",
                "commit",
                "peer id",
                "address"));
        for (Peer peer : answer.peers()) {
            terminal.show(line(
                    peer.validator().orElse("-"),
                    peer.direction(),
                    peer.finalizedHeight(),
                    bytes(peer.bytesIn()),
                    bytes(peer.bytesOut()),
                    peer.penaltyScore(),
                    peer.version().orElse("-"),
                    peer.commit().orElse("-"),
                    peer.id(),
                    peer.address().replace("/p2p/" + peer.id(), "") + StatusText.silence(peer)));
        }
    }

    private static String line(Object... parts) {
        return String.format(Locale.ROOT, "%-16s %-9s %9s %9s %9s %7s  %-8s %-16s %-52s %s", parts);
    }

    static String bytes(long count) {
        if (count < 1_000) {
            return count + " B";
        }
        double size = count;
        int unit = -1;
        while (size >= 999.95) {
            size /= 1_000;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %cB", size, "kMGTPE".charAt(unit));
    }

    @Command(
            name = "add",
            header = "Add a persistent peer, which the node reconnects to until it stops.",
            footer = {
                "",
                "To keep a peer across restarts, add it to --reserved-nodes.",
                "",
                "Example:",
                "  quorate peers add /dns4/node.example.org/tcp/30333/p2p/PEER_ID"
            })
    int add(
            @Mixin ClientOptions node,
            @Parameters(paramLabel = "ADDRESS", description = "The peer's address, ending in its peer id.")
                    String address)
            throws InterruptedException {
        var result = node.client().call("net.addPeer", Json.object().put("address", address), Added.class);
        if (!node.printed(result, terminal)) {
            terminal.show(
                    result.added()
                            ? "connecting to " + result.id() + " unless it is banned: check with quorate peers"
                            : "not added: the address is already known or is this node's own, or the limit"
                                    + " is reached");
        }
        return result.added() ? 0 : 1;
    }

    @Command(
            name = "ban",
            header = "Disconnect a peer, and refuse its connections for a time.",
            footer = {"", "Example:", "  quorate peers ban PEER_ID --time 2h"})
    int ban(
            @Mixin ClientOptions node,
            @Parameters(paramLabel = "PEER_ID", description = "The peer id, as shown by quorate peers.") String peer,
            @Option(
                            names = "--time",
                            paramLabel = "TIME",
                            defaultValue = "1h",
                            description = "Duration of the ban, such as 30m or 2h. Default: ${DEFAULT-VALUE}.")
                    String time)
            throws InterruptedException {
        long seconds = OperatorException.check("--time: \"" + time + "\" ", () -> Durations.parse(time))
                .toSeconds();
        var result =
                node.client().call("net.ban", Json.object().put("peer", peer).put("seconds", seconds), Banned.class);
        if (!node.printed(result, terminal)) {
            terminal.show(
                    result.banned()
                            ? "banned " + result.id() + " for " + time
                            : "not banned: it is one of the node's --reserved-nodes");
        }
        return result.banned() ? 0 : 1;
    }
}
