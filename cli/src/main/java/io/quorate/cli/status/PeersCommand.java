package io.quorate.cli.status;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.api.rpc.NodeAnswers.Added;
import io.quorate.api.rpc.NodeAnswers.Ban;
import io.quorate.api.rpc.NodeAnswers.Banned;
import io.quorate.api.rpc.NodeAnswers.Bans;
import io.quorate.api.rpc.NodeAnswers.Peer;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.api.rpc.NodeAnswers.Unbanned;
import io.quorate.api.rpc.NodeAnswers.Uplink;
import io.quorate.api.text.Durations;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.Force;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.QuorumOutlook;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Consistency;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.PeerId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate peers}: lists the peers of a node, adds one, or manages bans. */
@Command(
        name = "peers",
        addMethodSubcommands = false,
        header = "List, add or ban the peers of a node.",
        footer = {
            "",
            "Examples:",
            "  quorate peers",
            "  quorate peers add /dns4/node.example.org/tcp/30333/p2p/PEER_ID",
            "  quorate peers ban acme --time 2h"
        })
public final class PeersCommand extends ClientCommand<Peers> implements CommandGroup {
    private static final Columns TABLE = new Columns("%-16s %-9s %9s %10s %9s %9s %9s %7s  %-8s %-16s %-52s %s");
    private static final String TARGET =
            "A member's name, or a peer id. The id of a member's node stands for the member.";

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
        TABLE.print(
                terminal,
                "validator",
                "direction",
                "height",
                "round trip",
                "received",
                "sent",
                "queued",
                "penalty",
                "version",
                "commit",
                "peer id",
                "address");
        for (Peer peer : answer.peers()) {
            String address = peer.address().isEmpty()
                    ? "(needs a token)"
                    : peer.address().replace("/p2p/" + peer.id(), "");
            TABLE.print(
                    terminal,
                    peer.validator().orElse("-"),
                    peer.direction(),
                    peer.finalizedHeight(),
                    peer.roundTripMicros()
                            .map(micros -> String.format(Locale.ROOT, "%.2f ms", micros / 1e3))
                            .orElse("-"),
                    bytes(peer.bytesIn()),
                    bytes(peer.bytesOut()),
                    bytes(peer.queuedBytes()),
                    peer.penaltyScore(),
                    peer.version().orElse("-"),
                    peer.commit().orElse("-"),
                    peer.id(),
                    address + StatusText.silence(peer));
        }
        answer.uplink().map(PeersCommand::uplink).ifPresent(terminal::show);
    }

    private static String uplink(Uplink link) {
        return String.format(Locale.ROOT, "uplink: sending %.2f Mbit/s", link.bitsPerSecond() / 1e6)
                + link.statedBitsPerSecond()
                        .map(stated -> " of " + stated / 1_000_000)
                        .orElse("")
                + (link.full() ? ", and the link is full" : "");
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
            @Mixin ExpectedChain chain,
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
            header = "Disconnect a member or a peer, and refuse its connections for a time.",
            footer = {
                "",
                "The ban of a member covers all its keys. A ban survives a restart.",
                "",
                "Example:",
                "  quorate peers ban acme --time 2h"
            })
    int ban(
            @Mixin ClientOptions node,
            @Mixin ExpectedChain chain,
            @Parameters(paramLabel = "TARGET", description = TARGET) String target,
            @Option(
                            names = "--time",
                            paramLabel = "TIME",
                            defaultValue = "1h",
                            description = "Duration of the ban, such as 30m or 2h. Default: ${DEFAULT-VALUE}.")
                    String time,
            @Mixin Force force)
            throws InterruptedException {
        long seconds = OperatorException.check("--time: \"" + time + "\" ", () -> Durations.parse(time))
                .toSeconds();
        force.accept(harmOfBanning(node.client(), target), terminal);
        var result = node.client()
                .call("net.ban", Json.object().put("target", target).put("seconds", seconds), Banned.class);
        if (!node.printed(result, terminal)) {
            showBan(result, time);
        }
        return result.ban().isPresent() ? 0 : 1;
    }

    /** Other nodes may relay the votes of a banned validator, but none has to. Any node may be a validator's sentry. */
    private static List<String> harmOfBanning(RpcClient node, String target) throws InterruptedException {
        List<Peer> peers = node.call("net.peers", Peers.class).peers();
        String member = memberOf(node, peers, target).orElse(target);
        // A validator that bans its own member keeps its votes, unless only its sentries carry them.
        boolean keepsVotes = node.call("consensus.state", ConsensusReport.class)
                        .self()
                        .filter(self -> self.label().equals(member))
                        .isPresent()
                && peers.stream().flatMap(peer -> peer.validator().stream()).anyMatch(other -> !other.equals(member));
        QuorumOutlook now = QuorumOutlook.of(node);
        return keepsVotes ? List.of() : now.harmOf(now.silencing(member));
    }

    /** The member that a peer id stands for: by the key with which the peer votes, or by its node key. */
    private static Optional<String> memberOf(RpcClient node, List<Peer> peers, String target)
            throws InterruptedException {
        PeerId id;
        try {
            id = PeerIds.parse(target);
        } catch (IllegalArgumentException aName) {
            return Optional.empty();
        }
        Optional<String> voter = peers.stream()
                .filter(peer -> peer.id().equals(id))
                .flatMap(peer -> peer.validator().stream())
                .findFirst();
        if (voter.isPresent()) {
            return voter;
        }
        // A stale read needs no quorum.
        Identity key = node.with(Consistency.STALE)
                .call(
                        "system.identity",
                        Json.object()
                                .put(
                                        "publicKey",
                                        PeerIds.publicKey(id).address().toHex()),
                        Identity.class);
        return key.member().filter(any -> !key.revoked());
    }

    private void showBan(Banned result, String time) {
        if (result.ban().isEmpty()) {
            terminal.show("not banned: it is one of the node's --reserved-nodes");
            return;
        }
        Ban ban = result.ban().get();
        terminal.show("banned " + label(ban) + " for " + time);
        if (!ban.member() || result.connectedPower().compareTo(result.quorumPower()) >= 0) {
            return;
        }
        String remaining = result.unbannedPower().compareTo(result.quorumPower()) < 0
                ? "not banned have a voting power of " + result.unbannedPower()
                : "connected and not banned have a voting power of " + result.connectedPower();
        terminal.show("warning: the validators that are " + remaining + ", but a quorum needs " + result.quorumPower());
        terminal.show("This node now depends on other nodes to relay the missing votes, and the chain may halt.");
        terminal.show("To lift the ban, run: quorate peers unban " + ban.target());
    }

    private static String label(Ban ban) {
        return (ban.member() ? "member " : "peer ") + ban.target();
    }

    @Command(
            name = "unban",
            header = "Lift the ban of a member or a peer.",
            footer = {"", "Example:", "  quorate peers unban acme"})
    int unban(
            @Mixin ClientOptions node,
            @Mixin ExpectedChain chain,
            @Parameters(paramLabel = "TARGET", description = TARGET) String target)
            throws InterruptedException {
        var result = node.client().call("net.unban", Json.object().put("target", target), Unbanned.class);
        if (!node.printed(result, terminal)) {
            if (result.lifted().isEmpty()) {
                terminal.show(target + " is not banned: see quorate peers bans");
            }
            result.lifted().forEach(lifted -> terminal.show("lifted the ban of " + lifted));
        }
        return result.lifted().isEmpty() ? 1 : 0;
    }

    @Command(
            name = "bans",
            header = "List the members and peers that the node's operator has banned.",
            footer = {"", "Example:", "  quorate peers bans"})
    int bans(@Mixin ClientOptions node) throws InterruptedException {
        var result = node.client().call("net.bans", Bans.class);
        if (!node.printed(result, terminal)) {
            if (result.bans().isEmpty()) {
                terminal.show("no bans");
            }
            for (Ban ban : result.bans()) {
                terminal.show(label(ban) + " is banned for another " + ban.leftMillis() / 1_000 + " s");
            }
        }
        return 0;
    }
}
