package io.quorate.cli.signer;

import io.quorate.cli.node.LogFormatSource;
import io.quorate.cli.node.Logging;
import io.quorate.cli.terminal.Terminal;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.config.LogConfig;
import io.quorate.node.daemon.LogQueue;
import io.quorate.node.daemon.Signals;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import io.quorate.node.signer.SignerHome;
import io.quorate.node.signer.SignerServer;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate signer run}: the daemon. */
@Command(
        name = "run",
        header = "Sign for one node at a time, and never two conflicting votes.",
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate signer run --base-path signer --chain genesis.json --pin-file pin --node PEER_ID"
        })
final class RunSignerCommand implements Callable<Integer>, LogFormatSource {
    private final Terminal terminal;

    @Mixin
    private final SignerOptions signer = new SignerOptions();

    @Mixin
    private final SignerSecrets secrets = new SignerSecrets();

    @Option(
            names = "--node",
            required = true,
            split = ",",
            paramLabel = "PEER_ID",
            description = "The nodes that may be served, as quorate key inspect prints them.")
    private List<String> nodes = List.of();

    @Option(names = "--listen-addr", paramLabel = "IP", description = "The listen address for nodes. Default: all.")
    private Optional<String> address = Optional.empty();

    @Option(names = "--port", paramLabel = "PORT", description = "The listen port for nodes. Default: 30444.")
    private int port = 30_444;

    @Option(
            names = "--prometheus-port",
            paramLabel = "PORT",
            description = "The port of /metrics and /health. Default: 9715.")
    private int httpPort = 9_715;

    @Option(names = "--prometheus-external", description = "Serve metrics on all interfaces, not only on loopback.")
    private boolean httpExternal;

    @Option(names = "--log-format", paramLabel = "text|json", description = "The log format. Default: text.")
    private LogConfig.Format format = LogConfig.Format.TEXT;

    RunSignerCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public LogConfig.Format logFormat() {
        return format;
    }

    @Override
    public Integer call() {
        Problems problems = new Problems();
        Set<PeerId> pinned = new HashSet<>();
        for (String text : nodes) {
            problems.check(
                    () -> pinned.add(OperatorException.check("--node " + text + ": ", () -> PeerIds.parse(text))));
        }
        Optional<InetSocketAddress> listen =
                problems.attempt(() -> socket("--port", address.map(RunSignerCommand::resolve), port));
        Optional<InetSocketAddress> http = problems.attempt(() -> socket(
                "--prometheus-port",
                httpExternal ? Optional.empty() : Optional.of(InetAddress.getLoopbackAddress()),
                httpPort));
        Optional<ChainId> chain = problems.attempt(signer::chain);
        Optional<SignerHome> home = problems.attempt(() -> secrets.open(signer, terminal));
        if (!problems.isEmpty() && listen.isPresent() && http.isPresent()) {
            SignerServer.checkPorts(listen.get(), http.get(), problems);
        }
        problems.requireNone();
        Logging.configure(new LogConfig("info", new TreeMap<>(), format));
        try (SignerServer server = SignerServer.start(
                home.orElseThrow(), chain.orElseThrow(), pinned, listen.orElseThrow(), http.orElseThrow())) {
            CompletableFuture<Boolean> stop = new CompletableFuture<>();
            Signals.on("TERM", () -> stop.complete(true));
            Signals.on("INT", () -> stop.complete(true));
            if (CompletableFuture.anyOf(stop, server.failure()).join() instanceof Throwable cause) {
                throw OperatorException.failure("the signer stopped: " + cause.getMessage(), cause);
            }
            return 0;
        } finally {
            LogQueue.flushAll();
        }
    }

    /**
     * Picocli would report a name server or an interface that is not up yet as a wrong option, which stops restarts.
     */
    private static InetAddress resolve(String address) {
        try {
            return InetAddress.getByName(address);
        } catch (UnknownHostException e) {
            throw OperatorException.failure(
                    "cannot resolve --listen-addr " + address + ": give an IP address of this machine", e);
        }
    }

    private static InetSocketAddress socket(String option, Optional<InetAddress> address, int port) {
        if (port < 0 || port > 65_535) {
            throw OperatorException.usage(option + ": give a number from 0 to 65535");
        }
        return address.map(ip -> new InetSocketAddress(ip, port)).orElseGet(() -> new InetSocketAddress(port));
    }
}
