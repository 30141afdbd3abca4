package example.orders;

import io.quorate.sdk.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A network of the validators alice, bob, charlie and dave on free ports, for the tests of one class. */
final class TestDevnet implements AutoCloseable {
    private final Path directory;
    private final Process process;

    /** Returns once the validators take writes. */
    TestDevnet(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Path output = directory.resolve("devnet.log");
        this.process = new ProcessBuilder(
                        System.getProperty("quorate", "quorate"),
                        "devnet",
                        "--demo=none",
                        "--free-ports",
                        "--base-path=" + directory.resolve("net"),
                        "--write-profiles=" + profiles())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        while (!Files.exists(profiles())) {
            if (process.waitFor(100, TimeUnit.MILLISECONDS)) {
                throw new IOException("the devnet has ended:\n" + Files.readString(output));
            }
        }
    }

    private Path profiles() {
        return directory.resolve("client.toml");
    }

    /** A client of a member's node. */
    Quorate client(String member) {
        return Quorate.builder().profile(profiles(), member).build();
    }

    void kill(String member) throws IOException {
        long pid = Long.parseLong(
                Files.readString(directory.resolve("net/" + member + ".pid")).strip());
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
