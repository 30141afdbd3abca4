package io.quorate.apps.abci.process;

import io.quorate.apps.abci.runtime.ApplicationProcess;
import io.quorate.crypto.file.FilePresence;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.log.LogRateLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an application by a shell command. The caller must hold the lock of the base path, or it would end the
 * application of another adapter. Thread-safe.
 */
public final class ShellApplication implements ApplicationProcess {
    /** The file in the base path to which the command's output is appended. */
    public static final String OUTPUT = "application.log";

    /** What the adapter logs before the status of a command that has ended by itself. */
    public static final String ENDED = "the application has ended with exit status ";

    private static final Logger LOG = LoggerFactory.getLogger("quorate.abci");
    private static final long MAX_PAUSE_SECONDS = 8;

    /** A crashing application closes its sockets a moment before it has an exit status. */
    private static final long EXIT_MILLIS = 100;

    /** Starts a guard, which kills the process group when the pipe from the adapter closes, and then the command. */
    private static final String GUARDED =
            "exec 3<&0 </dev/null; ( (read -r line <&3; kill -KILL 0) & ); exec sh -c \"$1\" 3<&-";

    private final ProcessBuilder builder;
    private final ApplicationAddress address;
    private final Path base;
    private final Path home;
    private final Path record;
    private final Duration grace;
    private final LongSupplier nanoClock;
    private final LogRateLimit limit;
    private Optional<Process> process = Optional.empty();
    private Optional<LinuxProcess> leader;
    private long pauseSeconds = 1;
    private long nextStart;

    /**
     * Prepares the command, without starting it.
     *
     * @param base the real path of an existing directory
     * @param environment that of the adapter, whose variables {@code QUORATE_*} are left out, since they hold secrets
     * @param grace the time between SIGTERM and SIGKILL
     */
    public ShellApplication(
            String command,
            ApplicationAddress address,
            Path base,
            Map<String, String> environment,
            Duration grace,
            LongSupplier nanoClock) {
        this.address = address;
        this.base = base;
        this.home = base.resolve("application");
        this.record = base.resolve("application.pid");
        this.grace = grace;
        this.nanoClock = nanoClock;
        this.limit = new LogRateLimit(5, Duration.ofMinutes(1), nanoClock);
        this.nextStart = nanoClock.getAsLong();
        // In a session of its own, the application does not get the terminal's Ctrl-C in the middle of a block.
        builder = new ProcessBuilder("setsid", "sh", "-c", GUARDED, "sh", command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(base.resolve(OUTPUT).toFile()));
        builder.environment().putAll(environment);
        builder.environment().keySet().removeIf(name -> name.startsWith("QUORATE_"));
        builder.environment().put("ABCI_ADDRESS", address.text());
        builder.environment().put("ABCI_HOME", home.toString());
        leader = FileErrors.explain("cannot read " + record, this::orphan);
    }

    @Override
    public synchronized void start() {
        if (process.isPresent() && !process.get().isAlive()) {
            endProcesses();
            nextStart = nanoClock.getAsLong() + TimeUnit.SECONDS.toNanos(pauseSeconds);
            pauseSeconds = Math.min(2 * pauseSeconds, MAX_PAUSE_SECONDS);
        }
        if (process.isEmpty() && nanoClock.getAsLong() - nextStart >= 0) {
            address.requireFree();
            long id = FileErrors.explain("cannot start the application in " + base, this::launch);
            if (limit.tryLog("start")) {
                LOG.info("started the application as process {}; its output is in {}", id, base.resolve(OUTPUT));
            }
        }
    }

    private long launch() throws IOException {
        Files.createDirectories(home);
        Process started = builder.start();
        process = Optional.of(started);
        leader = LinuxProcess.find(started.pid());
        if (leader.isPresent()) {
            Files.writeString(record, identity(leader.get()));
        }
        return started.pid();
    }

    @Override
    public synchronized void end() {
        endProcesses();
        pauseSeconds = 1;
    }

    private void endProcesses() {
        try {
            if (process.isPresent()
                    && process.get().waitFor(EXIT_MILLIS, TimeUnit.MILLISECONDS)
                    && limit.tryLog("exit")) {
                LOG.warn(ENDED + "{}: see {}", process.get().exitValue(), base.resolve(OUTPUT));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        leader.ifPresent(first -> first.endTree(grace));
        leader = Optional.empty();
        process = Optional.empty();
        FileErrors.explain("cannot delete " + record, () -> Files.deleteIfExists(record));
    }

    /** The application of an earlier adapter, if it has survived its guard. */
    private Optional<LinuxProcess> orphan() throws IOException {
        String recorded =
                FilePresence.exists(record) ? new String(Files.readAllBytes(record), StandardCharsets.UTF_8) : "";
        Optional<LinuxProcess> found = recorded.lines()
                .findFirst()
                .filter(id -> id.matches("\\d{1,9}"))
                .flatMap(id -> LinuxProcess.find(Long.parseLong(id)));
        return found.isPresent() && identity(found.get()).equals(recorded) ? found : Optional.empty();
    }

    /** It includes the base path, because a copy of that must not claim the original's application. */
    private String identity(LinuxProcess first) throws IOException {
        String boot =
                Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        return first.id() + "\n" + first.started() + "\n" + boot + "\n" + base + "\n";
    }
}
