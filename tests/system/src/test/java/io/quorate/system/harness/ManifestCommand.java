package io.quorate.system.harness;

import io.quorate.benchmarks.system.Figures;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code scripts/system-test}: runs a manifest, in a network namespace of its own if it has links. */
@Command(
        name = "scripts/system-test",
        sortOptions = false,
        header = "Run a test network under the loads and faults of a manifest, and check it.",
        description =
                "It needs Linux. A manifest with links or a power loss also needs root. tests/system/docs/test-network.md"
                        + " describes manifests, and tests/system/manifests has examples.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {"0:All checks have passed.", "1:A check has failed.", "2:The run could not begin."})
public final class ManifestCommand implements Callable<Integer> {
    static final int FAILED = 1;
    static final int REFUSED = 2;

    private final Consumer<String> lines;

    @Parameters(paramLabel = "MANIFEST", description = "A TOML file.")
    private Path file = Path.of("");

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Repeat the faults until this time is over. Default: as in the manifest.")
    private Optional<Integer> minutes = Optional.empty();

    @Option(names = "--seed", paramLabel = "N", description = "Chooses the faults. Default: as in the manifest.")
    private Optional<Integer> seed = Optional.empty();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "A new directory for the plot, the samples, and the nodes' data and logs. Default: a new one in"
                            + " target/system-test.")
    private Optional<Path> out = Optional.empty();

    @Option(names = "--help", usageHelp = true, description = "Show this help.")
    private boolean help;

    @Option(names = "--directory", hidden = true, description = "The working directory of the caller.")
    private Path caller = Path.of("");

    @Option(
            names = "--in-namespace",
            hidden = true,
            description = "This command has started itself in a new namespace.")
    private boolean inNamespace;

    private ManifestCommand(Consumer<String> lines) {
        this.lines = lines;
    }

    public static void main(String[] arguments) {
        System.exit(run(System.out::println, arguments));
    }

    /** Passes the report to {@code lines}, and returns the exit status. The working directory must be that of this module. */
    static int run(Consumer<String> lines, String... arguments) {
        return new CommandLine(new ManifestCommand(lines)).execute(arguments);
    }

    @Override
    public Integer call() throws Exception {
        Path path = caller.resolve(file).toAbsolutePath();
        Manifest manifest;
        try {
            manifest = Manifest.parse(Files.readString(path)).with(seed, minutes);
        } catch (IOException e) {
            return refuse("cannot read the manifest: " + e);
        } catch (IllegalArgumentException e) {
            return refuse(file + ": " + e.getMessage());
        }
        Path directory = out.map(caller::resolve)
                .orElse(Path.of(
                        "../../target/system-test", Long.toString(Instant.now().getEpochSecond())))
                .toAbsolutePath()
                .normalize();
        if (!inNamespace) {
            if (Files.exists(directory)) {
                return refuse(directory + " exists: remove it, or name a new directory with --out");
            }
            Optional<String> obstacle = prepare(manifest, Files.createDirectories(directory));
            if (obstacle.isPresent()) {
                return refuse(obstacle.get());
            }
            lines.accept("The seed is " + manifest.seed() + ", and the results go to " + directory + ".");
            lines.accept(Figures.machine());
            if (manifest.hasLinks()) {
                return runInNamespace(manifest, path, directory);
            }
        }
        try {
            new ManifestRun(manifest, lines).run(directory);
        } catch (AssertionError e) {
            lines.accept("FAILED: " + e.getMessage());
            Stream.of(e.getStackTrace())
                    .filter(frame -> frame.getClassName().startsWith("io.quorate."))
                    .forEach(frame -> lines.accept("    at " + frame));
            return FAILED;
        }
        lines.accept("All checks have passed.");
        return 0;
    }

    /** Builds the releases, which cannot download anything inside a namespace. Returns why the run cannot begin, if so. */
    private static Optional<String> prepare(Manifest manifest, Path directory)
            throws IOException, InterruptedException {
        Optional<String> obstacle = manifest.hasLinks() ? PacketLinks.obstacle(directory) : Optional.empty();
        if (obstacle.isEmpty() && manifest.faults().has(NodeFault.Kind.POWER_LOSS)) {
            obstacle = LoopDisks.obstacle(directory);
        }
        if (obstacle.isPresent()) {
            return obstacle;
        }
        Set<String> releases = new TreeSet<>(manifest.upgrade().stream().toList());
        manifest.nodes().forEach(node -> releases.add(node.release()));
        try {
            for (String release : releases) {
                ReleaseProgram.named(release, directory);
            }
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
        return Optional.empty();
    }

    /** The clients reach the nodes by virtual interfaces, which must not appear in this machine's network. */
    private int runInNamespace(Manifest manifest, Path path, Path directory) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("unshare", "--net", "sh", "-ec", "ip link set lo up; exec \"$@\"", "sh"));
        command.addAll(List.of(ChildJava.PROGRAM, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        // A pause of the collector would delay packets, so the young generation is small.
        command.addAll(List.of("-Xmn32m", "-Ddistribution=" + System.getProperty("distribution", "")));
        command.addAll(List.of("-cp", Shell.classPath(), ManifestCommand.class.getName(), path.toString()));
        command.addAll(List.of("--in-namespace", "--out=" + directory));
        command.addAll(List.of("--seed=" + manifest.seed(), "--minutes=" + manifest.minutes()));
        Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
        Runtime.getRuntime().addShutdownHook(new Thread(child::destroy, "test-network-stop"));
        try (BufferedReader report = child.inputReader()) {
            report.lines().forEach(lines);
            return child.waitFor();
        } finally {
            child.destroy();
        }
    }

    private int refuse(String reason) {
        lines.accept("scripts/system-test: " + reason);
        return REFUSED;
    }
}
