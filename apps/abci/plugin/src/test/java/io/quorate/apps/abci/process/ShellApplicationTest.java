package io.quorate.apps.abci.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.network.Loopbacks;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ShellApplicationTest {
    private static final String WAITS = "echo $$; exec sleep 600";

    private final List<ShellApplication> applications = new ArrayList<>();
    private long now;

    @TempDir
    private Path base;

    @AfterEach
    void endAll() {
        applications.forEach(ShellApplication::end);
    }

    @Test
    void theCommandGetsItsAddressAndHomeButNoSecret() throws Exception {
        application("cd $ABCI_HOME && echo $ABCI_ADDRESS $ABCI_HOME $OTHER $QUORATE_RPC_TOKEN")
                .start();

        assertThat(output(1)).containsExactly("unix://" + base + "/socket " + base + "/application kept");
    }

    @Test
    void theApplicationIsAskedToStopFirst() throws Exception {
        // The outer shell ends at once, which must not make the guard kill the inner one.
        String command = "sh -c 'trap \"sleep 0.1; echo saved; exit\" TERM; sleep 600 & echo up; wait'; true";
        ShellApplication application = application(command, base, Duration.ofSeconds(10));
        application.start();
        output(1);
        application.end();

        assertThat(output(1)).containsExactly("up", "saved");
    }

    @Test
    void processesThatIgnoreSigtermOrLeaveTheirParentOrSessionAreEnded() throws Exception {
        ShellApplication application =
                application("trap '' TERM; (sleep 600 & echo $!); setsid sh -c '" + WAITS + "' & " + WAITS);
        application.start();
        assertThat(output(3)).allMatch(ShellApplicationTest::isRunning);
        application.end();

        assertThat(output(3)).noneMatch(ShellApplicationTest::isRunning);
    }

    /** Java closes the pipe when the first process ends, as the system does when the adapter is killed. */
    @Test
    void theGuardKillsTheApplicationWhenItsPipeCloses() throws Exception {
        application("sleep 600 & echo $!").start();
        String child = output(1).get(0);

        await(() -> !isRunning(child));
    }

    @Test
    void anOrphanIsEndedOnlyIfItsStartTimeAndBasePathMatch(@TempDir Path copy) throws Exception {
        application(WAITS).start();
        String orphan = output(1).get(0);
        Path record = base.resolve("application.pid");
        String recorded = Files.readString(record);

        Files.copy(record, copy.resolve("application.pid"));
        application(WAITS, copy, Duration.ZERO).end();
        Files.writeString(record, recorded.replaceFirst("\n", "\n1"));
        application(WAITS).end();
        assertThat(isRunning(orphan)).isTrue();

        Files.writeString(record, recorded);
        application(WAITS).end();
        assertThat(isRunning(orphan)).isFalse();
    }

    @Test
    void thePauseAfterAFailureDoubles() throws Exception {
        ShellApplication application = application(WAITS);
        Path record = base.resolve("application.pid");
        application.start();
        int runs = 0;
        for (int seconds : List.of(1, 2, 4, 8, 8)) {
            ProcessHandle.of(Long.parseLong(output(++runs).get(runs - 1)))
                    .orElseThrow()
                    .destroy();
            await(() -> {
                application.start();
                return Files.notExists(record);
            });
            now += Duration.ofSeconds(seconds).toNanos() - 1;
            application.start();
            assertThat(record).doesNotExist();
            now++;
            application.start();
            assertThat(record).exists();
        }
    }

    @Test
    void aSocketIsDeletedOnlyIfNothingListensAtIt() throws Exception {
        Path socket = base.resolve("socket");
        ShellApplication application = application(WAITS);
        try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(address().socket());
            assertThatThrownBy(application::start).hasMessageStartingWith("another process listens at --app");
        }
        assertThat(socket).exists();
        application.start();
        assertThat(socket).doesNotExist();

        Files.createFile(socket);
        address().requireFree();
        assertThat(socket).exists();
    }

    @Test
    void aProcessAtAnyAddressOfTheNameIsNoticed() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 8, Loopbacks.address(1))) {
            ApplicationAddress name = ApplicationAddress.parse("tcp://app.example:" + other.getLocalPort());

            assertThat(name.isServed(Loopbacks.resolving(2, 1))).isTrue();
            assertThat(name.isServed(Loopbacks.resolving(2, 3))).isFalse();
        }
    }

    private ApplicationAddress address() {
        return ApplicationAddress.parse("unix://" + base.resolve("socket"));
    }

    private ShellApplication application(String command) {
        return application(command, base, Duration.ZERO);
    }

    private ShellApplication application(String command, Path directory, Duration grace) {
        Map<String, String> environment = Map.of("QUORATE_RPC_TOKEN", "secret", "OTHER", "kept");
        ShellApplication application =
                new ShellApplication(command, address(), directory, environment, grace, () -> now);
        applications.add(application);
        return application;
    }

    private List<String> output(int leastLines) throws Exception {
        Path file = base.resolve(ShellApplication.OUTPUT);
        await(() -> Files.readAllLines(file).size() >= leastLines);
        return Files.readAllLines(file);
    }

    private static boolean isRunning(String id) {
        return LinuxProcess.find(Long.parseLong(id)).isPresent();
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }
}
