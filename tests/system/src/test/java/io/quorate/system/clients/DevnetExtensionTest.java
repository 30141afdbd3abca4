package io.quorate.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.quorate.junit.DevnetExtension;
import io.quorate.node.cluster.Await;
import io.quorate.system.support.ChildJava;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** java.md, Test a service. The classes below stand for a service's tests, and run only when a test here launches them. */
class DevnetExtensionTest {
    private static final String PROGRAM = System.getProperty("quorate");

    static class OneChain {
        static final List<Path> SEEN = new ArrayList<>();
        static final List<ProcessHandle> STARTED = new ArrayList<>();

        @RegisterExtension
        static DevnetExtension devnet = new DevnetExtension("--validators=1");

        @Test
        void outer() {
            SEEN.add(devnet.profiles());
            ProcessHandle.current()
                    .descendants()
                    .filter(process -> process.info()
                            .commandLine()
                            .orElse("")
                            .contains(devnet.profiles().getParent().toString()))
                    .forEach(STARTED::add);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> devnet.kill("bob"))
                    .withMessageContaining("no running validator named bob");
        }

        @Nested
        class Inner {
            @Test
            void inner() {
                SEEN.add(devnet.profiles());
            }
        }
    }

    static class WrongOption {
        @RegisterExtension
        DevnetExtension devnet = new DevnetExtension("--validators=0");

        @Test
        void neverRuns() {
            throw new AssertionError("the devnet has started");
        }
    }

    static class Hanging {
        @RegisterExtension
        static DevnetExtension devnet = new DevnetExtension("--validators=1");

        public static void main(String[] program) {
            launch(Hanging.class, program[0]);
        }

        @Test
        void waitsToBeKilled() throws IOException {
            System.out.println("running");
            assertThat(System.in.read()).isNegative();
        }
    }

    private static TestExecutionSummary launch(Class<?> tests, String program) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        // The listeners of this build are meant for its own tests.
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .enableLauncherSessionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(tests))
                                .configurationParameter("quorate", program)
                                .build(),
                        listener);
        return listener.getSummary();
    }

    @Test
    void aStaticDevnetServesTheNestedTestsTooAndLeavesNothing() {
        TestExecutionSummary summary = launch(OneChain.class, PROGRAM);

        assertThat(summary.getFailures())
                .map(TestExecutionSummary.Failure::getException)
                .isEmpty();
        assertThat(OneChain.SEEN).hasSize(2).containsOnly(OneChain.SEEN.getFirst());
        assertThat(OneChain.SEEN.getFirst().getParent()).doesNotExist();
        assertThat(OneChain.STARTED).hasSizeGreaterThan(1).noneMatch(ProcessHandle::isAlive);
        assertThatIllegalStateException().isThrownBy(OneChain.devnet::profiles).withMessageContaining("not running");
    }

    @Test
    void aDevnetThatCannotStartFailsTheTestWithTheCause() {
        assertThat(launch(WrongOption.class, PROGRAM).getFailures().getFirst().getException())
                .hasMessageContaining("--validators 0: must be between 1 and");
        assertThat(launch(WrongOption.class, "no-such-program")
                        .getFailures()
                        .getFirst()
                        .getException())
                .hasMessageContaining("-Dquorate=FILE");
    }

    @Test
    void theValidatorsEndWhenTheProcessOfTheTestsIsKilled(@TempDir Path temporary) throws Exception {
        List<String> command = new ArrayList<>(List.of(ChildJava.PROGRAM, "-Djava.io.tmpdir=" + temporary));
        command.addAll(ChildJava.arguments(Hanging.class.getName()));
        command.add(PROGRAM);
        Process tests = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<ProcessHandle> started;
        try {
            assertThat(tests.inputReader().readLine()).isEqualTo("running");
            started = tests.descendants().toList();
        } finally {
            tests.destroyForcibly();
        }

        assertThat(started).hasSizeGreaterThan(1);
        // A process that has ended has no command, even if nobody has collected its status.
        Await.until(
                "the end of the devnet and its validator",
                started::toString,
                () -> started.stream()
                        .allMatch(process -> process.info().command().isEmpty()));
    }
}
