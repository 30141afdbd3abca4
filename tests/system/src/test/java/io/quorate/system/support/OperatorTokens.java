package io.quorate.system.support;

import io.quorate.node.config.TokenFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Makes the tests act as the nodes' own user: nodes, shells and this process share the directory in which a node leaves
 * its operator's token. It lies in {@code target}, not in the developer's home.
 */
final class OperatorTokens {
    /** The value of {@code XDG_STATE_HOME} for child processes. */
    static final Path STATE_HOME = stateHome();

    private OperatorTokens() {}

    /** JUnit loads this service, so that the directory is chosen before any node of the tests' process writes a token. */
    public static final class Listener implements TestExecutionListener {
        @Override
        public void testPlanExecutionStarted(TestPlan plan) {
            Objects.requireNonNull(STATE_HOME);
        }
    }

    private static Path stateHome() {
        try {
            Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
            System.setProperty(
                    "user.home", Files.createTempDirectory(target, "home").toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return TokenFile.ofPort(0).orElseThrow().getParent().getParent();
    }

    /** The token of the node at this port. A development chain's node on the loopback has none. */
    static Optional<String> of(int port) {
        try {
            return Optional.of(
                    Files.readString(TokenFile.ofPort(port).orElseThrow()).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
