package io.quorate.cli.devnet;

import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.status.LiveStatus;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.Genesis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate devnet}: runs a whole network on this machine. */
@Command(
        name = "devnet",
        header = "Run several validators on this machine, with a demonstration.",
        description = {
            "",
            "Each validator runs in its own process. After an example decision and a signed approval, it prints a link with which"
                    + " you approve a request in the browser. A live view then runs until"
                    + " Ctrl-C stops all validators.",
            ""
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate devnet",
            "  quorate devnet --validators 4 --exit-after-demo",
            "  quorate devnet --scheme ed25519+ml-dsa-65"
        })
public final class DevnetCommand implements Callable<Integer> {
    private static final int MAX_VALIDATORS = 50;

    private final Terminal terminal;

    @Option(
            names = "--validators",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of validators. Default: 3.")
    private int validators = 3;

    @Option(
            names = "--base-path",
            paramLabel = "DIR",
            description = "Data directory, reused across runs. Default: a temporary directory.")
    private Optional<Path> basePath = Optional.empty();

    @Option(names = "--keep", description = "Keep the temporary directory on exit.")
    private boolean keep;

    @Option(names = "--exit-after-demo", description = "Exit when the demonstration has ended.")
    private boolean exitAfterDemo;

    @Mixin
    private SchemeOption votes = new SchemeOption();

    @Mixin
    private final NewModuleOptions modules = new NewModuleOptions();

    public DevnetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (validators < 1 || validators > MAX_VALIDATORS) {
            throw OperatorException.usage("--validators " + validators + ": must be between 1 and " + MAX_VALIDATORS);
        }
        if (keep && basePath.isPresent()) {
            throw OperatorException.usage("--keep cannot be combined with --base-path, which is never deleted");
        }
        SignatureScheme scheme = votes.scheme();
        modules.check("devnet");
        Path directory = directory();
        Devnet devnet = new Devnet(terminal, directory, basePath.isEmpty() && !keep, scheme, modules);
        Thread stopper = new Thread(devnet::close, "devnet-stop");
        Runtime.getRuntime().addShutdownHook(stopper);
        try (devnet) {
            Genesis genesis = devnet.start(validators);
            Demonstration demonstration = new Demonstration(terminal, genesis, devnet.validators());
            demonstration.run();
            if (!exitAfterDemo) {
                terminal.print("Inspect it with: " + demonstration.showCommand());
                terminal.print("");
                demonstration.invite(directory);
                terminal.print("");
                watch(devnet);
            }
            return 0;
        }
    }

    /** Shows the status of the first validator that answers, until the devnet is closed. */
    private void watch(Devnet devnet) throws InterruptedException {
        List<String> urls =
                devnet.validators().stream().map(ValidatorProcess::rpcUrl).toList();
        terminal.print("Press Ctrl-C to stop all validators. Dashboard: " + urls.get(0)
                + "/ (each validator serves one at its RPC address)");
        terminal.print("");
        LiveStatus live = new LiveStatus(terminal, RpcClient.at(urls, Credentials.DEFAULT));
        live.run(() -> {
            devnet.exitMessages().forEach(live::announce);
            if (devnet.allExited()) {
                throw OperatorException.failure("all validators have stopped");
            }
            return !devnet.isClosed();
        });
    }

    private Path directory() {
        return basePath.map(path -> FileErrors.explain(
                        "cannot use base path " + path, () -> Files.createDirectories(path.toAbsolutePath())))
                .orElseGet(() -> FileErrors.explain(
                        "cannot create a temporary directory", () -> Files.createTempDirectory("quorate-devnet-")));
    }
}
