package io.quorate.junit;

import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs {@code quorate devnet} on free ports, by default with the validators alice, bob, charlie and dave.
 *
 * <pre>{@code
 * @RegisterExtension
 * static DevnetExtension devnet = new DevnetExtension();
 * }</pre>
 *
 * <p>In a static field, one chain serves all tests of the class. In another field, each test gets a new chain. The validators take writes
 * before a test begins. They end after it, or with the process of the tests, even if that is killed.
 *
 * <p>The program is the {@code quorate} on the {@code PATH}, or the file that the system property {@code quorate} names. Thread-safe.
 */
public final class DevnetExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private final List<String> options;
    private @Nullable Run run;

    /** @param owner the class or test that has started the devnet, which goes on through the tests and classes nested in it */
    private record Run(String owner, RunningDevnet devnet) {}

    /** @param options further options of {@code quorate devnet}, such as {@code --validators=1} */
    public DevnetExtension(String... options) {
        this.options = List.of(options);
    }

    /** A new client of a member's node, which the caller must close. */
    public Quorate client(String member) {
        return builder(member).build();
    }

    /** The settings of such a client, to which you can add. */
    public QuorateBuilder builder(String member) {
        return Quorate.builder().profile(profiles(), member);
    }

    /** The URL of a member's node. */
    public String url(String member) {
        try (Quorate client = client(member)) {
            return client.rpc().connection().url().toString();
        }
    }

    /** The file with a profile for each member, for {@link QuorateBuilder#profile(Path, String)} or {@code QUORATE_CLIENT_CONFIG}. */
    public Path profiles() {
        return running().profiles();
    }

    /** Kills a member's validator, and waits until it has ended. Four validators go on without one, but not without two. */
    public void kill(String member) {
        running().kill(member);
    }

    private synchronized RunningDevnet running() {
        if (run == null) {
            throw new IllegalStateException(
                    "the devnet is not running: annotate its field with @RegisterExtension, and use it only while the tests run");
        }
        return run.devnet();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        start(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        start(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        stop(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        stop(context);
    }

    private synchronized void start(ExtensionContext context) throws IOException, InterruptedException {
        if (run == null) {
            String program = context.getConfigurationParameter("quorate").orElse("quorate");
            run = new Run(context.getUniqueId(), RunningDevnet.start(program, options));
        }
    }

    private synchronized void stop(ExtensionContext context) throws IOException {
        if (run != null && run.owner().equals(context.getUniqueId())) {
            RunningDevnet devnet = run.devnet();
            run = null;
            devnet.stop();
        }
    }
}
