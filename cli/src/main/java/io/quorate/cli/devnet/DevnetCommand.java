package io.quorate.cli.devnet;

import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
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
            "Each validator is a process of its own. An example decision is voted on and decided; then a live view"
                    + " runs until Ctrl-C, which ends all of them.",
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

    @Option(names = "--validators", paramLabel = "N", defaultValue = "3", description = "How many. Default: 3.")
    private int validators = 3;

    @Option(
            names = "--base-path",
            paramLabel = "DIR",
            description = "Where they keep their data, and find it again. Default: a temporary directory.")
    private Optional<Path> basePath = Optional.empty();

    @Option(names = "--keep", description = "Keep the temporary directory at the end.")
    private boolean keep;

    @Option(names = "--exit-after-demo", description = "End when the example decision is final on all validators.")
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
            throw OperatorException.usage("--validators " + validators + ": give a number from 1 to " + MAX_VALIDATORS);
        }
        if (keep && basePath.isPresent()) {
            throw OperatorException.usage("--keep is for the temporary directory; what is in --base-path stays anyway");
        }
        SignatureScheme scheme = votes.scheme();
        Path directory = directory();
        Devnet devnet = new Devnet(terminal, directory, basePath.isEmpty() && !keep, scheme, modules);
        Thread stopper = new Thread(devnet::close, "devnet-stop");
        Runtime.getRuntime().addShutdownHook(stopper);
        try (devnet) {
            devnet.start(validators);
            Demonstration demonstration = new Demonstration(terminal, devnet.validators());
            demonstration.run();
            if (!exitAfterDemo) {
                terminal.print("Look for yourself: " + demonstration.showCommand());
                terminal.print("");
                new LiveTable(terminal, devnet).run();
            }
            return 0;
        }
    }

    private Path directory() {
        return basePath.map(path -> FileErrors.explain(
                        "cannot use base path " + path, () -> Files.createDirectories(path.toAbsolutePath())))
                .orElseGet(() -> FileErrors.explain(
                        "cannot make a temporary directory", () -> Files.createTempDirectory("quorate-devnet-")));
    }
}
