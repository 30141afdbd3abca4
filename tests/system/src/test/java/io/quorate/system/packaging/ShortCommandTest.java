package io.quorate.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.dist.Main;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import io.quorate.system.support.TestPorts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short command does without what takes Java long. {@code DebianPackageTest} tests its class archive. */
class ShortCommandTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void keysAreShownWithoutNativeCodeOrTheLibrariesOfANode() throws Exception {
        // Not on standard output, whose decorators the options for the class archive would reset.
        Programs.Ran ran =
                Shell.in(directory).run("JDK_JAVA_OPTIONS=-Xlog:class+load:stderr:none quorate key inspect --alice");

        assertThat(ran.status()).isZero();
        assertThat(ran.err().lines())
                .anyMatch(line -> line.startsWith("io.quorate.cli.keys.KeyCommand "))
                .noneMatch(line -> line.matches("(com.amazon|io.netty|org.rocksdb|ch.qos|jdk.internal.net.http).*"));
    }

    @Test
    void oneCommandIsBuiltToRunOne() throws Exception {
        Programs.Ran ran = Shell.in(directory).run("JDK_JAVA_OPTIONS=-Xlog:class+load:stderr:none quorate node --help");

        assertThat(ran.status()).isZero();
        assertThat(ran.err().lines().map(line -> line.split(" ", -1)[0]))
                .filteredOn(name -> name.matches("io\\.quorate\\.(cli\\.\\w+|apps\\..+)\\.\\w+Command"))
                .containsExactly("io.quorate.cli.node.NodeCommand");
    }

    /** Runs a command, and prints at the exit the threads of HTTP clients that do not end. */
    static final class Watched {
        private Watched() {}

        public static void main(String[] args) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> Thread.getAllStackTraces().keySet().stream()
                            .filter(thread -> thread.getName().matches(".*(Selector|Poller).*"))
                            .forEach(Watched::await)));
            Main.main(args);
        }

        private static void await(Thread thread) {
            try {
                thread.join(30_000);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            System.out.print(thread.isAlive() ? thread + " lives" : "");
        }
    }

    /** Java would wait 0.3 s for it. */
    @Test
    void noThreadWaitsForSocketsAtTheExit() throws Exception {
        List<String> words = List.of("status", "--rpc", "http://127.0.0.1:" + TestPorts.free());
        try (NodeProcess status = NodeProcess.start(directory, "status", Watched.class.getName(), words)) {
            status.awaitEnd();

            assertThat(status.err()).contains("cannot connect to");
            assertThat(status.out()).isEmpty();
        }
    }
}
