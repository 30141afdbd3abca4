package io.quorate.apps.abci.cli;

import io.netty.util.NetUtil;
import io.quorate.api.text.Durations;
import io.quorate.apps.abci.core.AdapterSettings;
import io.quorate.apps.abci.genesis.ApplicationGenesis;
import io.quorate.apps.abci.monitor.AdapterMonitor;
import io.quorate.apps.abci.process.ApplicationAddress;
import io.quorate.apps.abci.process.ShellApplication;
import io.quorate.apps.abci.rpc.CometRpcServer;
import io.quorate.apps.abci.runtime.AdapterRuntime;
import io.quorate.apps.abci.runtime.ApplicationProcess;
import io.quorate.apps.abci.store.RocksAdapterStore;
import io.quorate.cli.node.LogFormatSource;
import io.quorate.cli.node.Logging;
import io.quorate.cli.node.ParentWatch;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.NodeOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.config.LogConfig;
import io.quorate.node.config.Ports;
import io.quorate.node.daemon.LogQueue;
import io.quorate.node.daemon.Signals;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.port.StorageException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate abci}: the adapter's process. */
@Command(
        name = "abci",
        header = "Run an ABCI application on an attested log, beside a node.",
        description = {
            "",
            "Each member of the log runs this adapter with its own copy of the application, which must speak ABCI 2.0 over a socket. The adapter serves a part of CometBFT's RPC, and /health, /ready, /findings and /metrics. It waits for a node or an application that is down, and runs until SIGTERM or Ctrl-C.",
            "",
            "Its token needs the scopes append:@NAME and attest:@NAME.",
            ""
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate abci --log @shop --base-path shop --genesis shop.json --app unix:///run/shop.sock",
            "  quorate abci --log @kv --base-path kv --run 'abci-cli kvstore --address $ABCI_ADDRESS'"
        })
final class AbciCommand implements Callable<Integer>, LogFormatSource {
    private static final Duration APPLICATION_GRACE = Duration.ofSeconds(5);
    private static final long TICK_SECONDS = 5;

    private final Terminal terminal;

    @Option(
            names = "--log",
            required = true,
            paramLabel = "@NAME",
            description = "The attested log that orders the application's transactions.")
    private String log = "";

    @Option(
            names = "--base-path",
            required = true,
            paramLabel = "DIR",
            description = "The adapter's own directory, for blocks and their results.")
    private Path basePath = Path.of("");

    @Option(
            names = "--app",
            paramLabel = "ADDRESS",
            description =
                    "The address at which the application listens for its adapter, in the form tcp://HOST:PORT or unix://PATH. Default: tcp://127.0.0.1:26658.")
    private String app = "tcp://127.0.0.1:26658";

    @Option(
            names = "--run",
            paramLabel = "COMMAND",
            description =
                    "Run the application with this shell command, and restart it whenever it is lost. It must stay in the foreground, listen at ABCI_ADDRESS and keep its data in ABCI_HOME, which are in its environment. Its output goes to application.log in the base path.")
    private Optional<String> run = Optional.empty();

    @Option(
            names = "--genesis",
            paramLabel = "FILE",
            description =
                    "The application's genesis file, as CometBFT or the Cosmos SDK writes it. All members need the same. Default: the log's name as the chain id, and no initial state.")
    private Optional<Path> genesisFile = Optional.empty();

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Where to serve the application's users, without authentication. Default: 127.0.0.1:26657.")
    private String listen = "127.0.0.1:26657";

    @Option(
            names = "--idle-interval",
            paramLabel = "TIME",
            description =
                    "Make an empty block after at least this time without a block, or never with 0s. Default: 10s.")
    private String idleInterval = "10s";

    @Mixin
    final ExpectedChain chain = new ExpectedChain();

    @Mixin
    private final NodeOptions node = new NodeOptions();

    @Option(
            names = "--log-format",
            paramLabel = "text|json",
            description = "The format of the adapter's output. Default: text.")
    private LogConfig.Format format = LogConfig.Format.TEXT;

    @Option(names = "--exit-with-parent", hidden = true, description = "Stop when standard input ends.")
    private boolean exitWithParent;

    AbciCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public LogConfig.Format logFormat() {
        return format;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (!log.matches("@[\\w.-]{1,64}")) {
            throw OperatorException.usage("--log " + log + ": expected the name of a shared log, such as @shop");
        }
        if (run.filter(String::isBlank).isPresent()) {
            throw OperatorException.usage("--run is empty: give the command that runs the application");
        }
        ApplicationAddress address =
                OperatorException.check("--app " + app + ": ", () -> ApplicationAddress.parse(app));
        Duration idle = OperatorException.check(
                "--idle-interval: \"" + idleInterval + "\" ", () -> Durations.parse(idleInterval));
        ApplicationGenesis genesis = genesisFile
                .map(file -> ApplicationGenesis.read("--genesis", file))
                .orElseGet(() -> ApplicationGenesis.ofLog(log));
        AdapterSettings settings = new AdapterSettings(genesis.request(), genesis.appHash(), idle.toMillis());
        RpcClient client = node.client();
        InetSocketAddress bind = listenAddress();
        new AdapterAccessCheck(client, log).run();
        Path base = FileErrors.explain(
                "cannot use --base-path " + basePath,
                () -> Files.createDirectories(basePath).toRealPath());

        CountDownLatch stop = stopRequest();
        Logging.configure(new LogConfig("info", new TreeMap<>(), format));
        Logger logger = LoggerFactory.getLogger("quorate.abci");
        try (RocksAdapterStore store = RocksAdapterStore.open(base.resolve("blocks"));
                AdapterRuntime adapter = new AdapterRuntime(settings, store, peers(client, address, base))) {
            AdapterMonitor monitor = new AdapterMonitor(adapter, log);
            try (CometRpcServer server =
                    CometRpcServer.start(bind, adapter, store, settings, genesis.validators(), monitor::page)) {
                logger.info(
                        "serving the chain {} on http://{}, with the log {} of {} and the application at {}",
                        genesis.request().getChainId(),
                        NetUtil.toSocketAddressString(server.address()),
                        log,
                        client.shown(),
                        app);
                runUntil(stop, adapter, monitor);
                logger.info("stopping");
            }
            return 0;
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw OperatorException.failure(e.getMessage() + ": choose another address with --listen", e);
        } finally {
            LogQueue.flushAll();
        }
    }

    private InetSocketAddress listenAddress() {
        InetSocketAddress given =
                OperatorException.check("--listen " + listen + ": ", () -> ApplicationAddress.hostAndPort(listen));
        InetSocketAddress bind = new InetSocketAddress(given.getHostString(), given.getPort());
        if (bind.isUnresolved()) {
            throw OperatorException.failure(
                    "cannot resolve --listen " + listen + ": give an IP address of this machine");
        }
        Ports.checkHttp(bind, "port", "--listen");
        return bind;
    }

    private AdapterRuntime.Peers peers(RpcClient client, ApplicationAddress address, Path base) {
        Optional<ApplicationProcess> process = run.map(command -> new ShellApplication(
                command, address, base, terminal.environment(), APPLICATION_GRACE, System::nanoTime));
        return new AdapterRuntime.Peers(client, log, address.socket(), process);
    }

    private CountDownLatch stopRequest() {
        CountDownLatch stop = new CountDownLatch(1);
        Signals.on("TERM", stop::countDown);
        Signals.on("INT", stop::countDown);
        if (exitWithParent) {
            ParentWatch.start(terminal.in(), stop::countDown);
        }
        return stop;
    }

    private static void runUntil(CountDownLatch stop, AdapterRuntime adapter, AdapterMonitor monitor)
            throws InterruptedException {
        var _ = adapter.failure().thenRun(stop::countDown);
        adapter.start();
        while (!stop.await(TICK_SECONDS, TimeUnit.SECONDS)) {
            monitor.tick();
        }
        if (adapter.failure().isDone()) {
            Throwable cause = adapter.failure().join();
            if (cause instanceof OperatorException || cause instanceof StorageException) {
                throw OperatorException.failure("the adapter has stopped: " + cause.getMessage(), cause);
            }
            LoggerFactory.getLogger("quorate.abci").error("the adapter has failed", cause);
            throw OperatorException.failure(
                    "the adapter has failed unexpectedly (" + cause
                            + "): start it again, and report the stack trace in its log",
                    cause);
        }
    }
}
