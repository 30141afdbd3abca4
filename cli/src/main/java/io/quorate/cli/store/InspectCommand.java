package io.quorate.cli.store;

import io.quorate.api.application.Applications;
import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.ChainOption;
import io.quorate.cli.options.ModuleOption;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.daemon.Signals;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.node.runtime.StoppedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate inspect}: serves the RPC of a stopped node. */
@Command(
        name = "inspect",
        header = "Serve read-only RPC from the data of a stopped or crashed node.",
        description = {
            "Read-only commands work as with a running node: status, block, kv get, receipt. /health returns 503.",
            "Nothing is verified: see quorate verify --base-path.",
            ""
        },
        footer = {
            "",
            "Example:",
            "  quorate inspect --base-path /var/lib/quorate --chain genesis.json --rpc-port 9950",
            "  quorate kv get acme/colour --consistency stale --rpc http://127.0.0.1:9950"
        })
public final class InspectCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final BasePathOption base = new BasePathOption();

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Option(
            names = "--rpc-port",
            paramLabel = "PORT",
            defaultValue = "9944",
            description = "RPC port, bound to loopback. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Mixin
    private final ModuleOption modules = new ModuleOption();

    public InspectCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > 65_535) {
            throw OperatorException.usage("--rpc-port " + port + ": must be between 0 and 65535");
        }
        CountDownLatch stop = new CountDownLatch(1);
        Signals.on("TERM", stop::countDown);
        Signals.on("INT", stop::countDown);
        try (StoppedNode node = StoppedNode.open(modules.load(chain.genesis()), base.path());
                RpcServer server = serve(node)) {
            terminal.show(
                    "height " + node.consensus().head().height() + " is the last final block; serving it on http://"
                            + server.address().getAddress().getHostAddress() + ":"
                            + server.address().getPort() + " until Ctrl-C");
            stop.await();
            return 0;
        }
    }

    /** Without the node's keys, since whatever they signed would be refused. */
    private RpcServer serve(StoppedNode node) {
        RpcConfig config = RpcConfig.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        SignatureScheme scheme = SignatureSchemes.ed25519();
        InstanceKeys none = new InstanceKeys(
                Keystore.openLazily(NodeKeys.directory(base.path()).resolve("instances")),
                Optional.empty(),
                scheme.signer(scheme.generateSeed(new SecureRandom())),
                scheme,
                0);
        try {
            return RpcServer.start(config, node, none, Applications.all(NodePlugin.class), Clocks.system());
        } catch (IOException e) {
            throw OperatorException.failure(e.getMessage() + ": choose another with --rpc-port", e);
        }
    }
}
