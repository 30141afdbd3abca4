package io.quorate.system.support;

import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A member's {@code quorate abci} in a process of its own, with a token that has only the scopes that it needs. */
public final class AdapterProcess implements AutoCloseable {
    public static final List<String> MEMBERS = List.of("alice", "bob", "charlie", "dave");
    public static final String LOG = "@abci";
    public static final int WINDOW = 64;

    /** An application that the test runs itself. It keeps its data and its address when it starts again. */
    public interface OperatedApplication {
        void start() throws IOException;

        void kill() throws InterruptedException;
    }

    private final int port = TestPorts.free();
    private final Path directory;
    private final List<String> words;
    /** The applications that have outlived a killed adapter. */
    private final List<ProcessHandle> orphans = new ArrayList<>();

    private NodeProcess process;

    /** Four validators that demand tokens, and share the attested log. */
    public static InProcessCluster.Builder network(Path directory) {
        return InProcessCluster.in(directory)
                .validators(MEMBERS.toArray(String[]::new))
                .production()
                .genesis(genesis -> {
                    ObjectNode module = genesis.put("blockInterval", "1s")
                            .putArray("modules")
                            .addObject()
                            .put("name", "log")
                            .put("version", 1);
                    ObjectNode log = module.putObject("settings")
                            .putArray("shared")
                            .addObject()
                            .put("name", LOG);
                    MEMBERS.forEach(log.putArray("members")::add);
                    log.putObject("attestation").put("window", WINDOW);
                });
    }

    /** Creates the token, and starts the adapter. Does not wait until it answers. */
    public AdapterProcess(Path directory, Rpc node, String... options) throws IOException, InterruptedException {
        this.directory = Files.createDirectories(directory);
        node.awaitStatus("/ready", 200);
        Cli.succeed(
                directory,
                "token create abci --scope append:@abci,attest:@abci --out DIR/token" + " --rpc-timeout 2m --rpc "
                        + node.url());
        words = new ArrayList<>(Cli.words(
                directory, "abci --log @abci --base-path DIR/data --rpc-token-file DIR/token --exit-with-parent"));
        words.addAll(List.of("--listen=127.0.0.1:" + port, "--rpc=" + node.url()));
        words.addAll(List.of(options));
        start();
    }

    public void start() throws IOException {
        process = NodeProcess.start(directory, "adapter", words);
    }

    /** The processes that {@code --run} has started. */
    public List<ProcessHandle> children() {
        return ProcessHandle.of(process.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
    }

    /** Kills the adapter, but not its application. */
    public void kill() {
        orphans.addAll(children());
        process.close();
    }

    public Rpc client() {
        return new Rpc(port, process).with(Optional.empty());
    }

    /** The text of a finding, which is empty while the adapter does not report it. */
    public String finding(String code) throws IOException, InterruptedException {
        return finding(code, "text");
    }

    public String remedy(String code) throws IOException, InterruptedException {
        return finding(code, "remedy");
    }

    private String finding(String code, String part) throws IOException, InterruptedException {
        for (JsonNode finding : findings().required("findings")) {
            if (finding.required("code").asString().equals(code)) {
                return finding.required(part).asString();
            }
        }
        return "";
    }

    private JsonNode findings() throws IOException, InterruptedException {
        return client().get("/findings").json();
    }

    public void awaitFinding(String code, String text) throws InterruptedException {
        client().await(code + " with \"" + text + "\"", () -> finding(code).contains(text));
    }

    /** Waits until the copy has matched an agreed state that includes all that it has executed so far. */
    public void awaitAgreed() throws IOException, InterruptedException {
        long index = findings().required("index").asLong();
        client().await(
                        "agreement on entry " + index,
                        () -> findings().required("agreed").asLong() >= index);
    }

    /** Waits until the adapter is ready. Like an operator, it restarts the application if the adapter asks for that. */
    public void awaitReady(OperatedApplication application) throws InterruptedException {
        client().await("readiness", () -> {
            if (!finding("restart_required").isEmpty()) {
                stop(application);
                application.start();
            }
            return client().get("/ready").status() == 200;
        });
    }

    /** Kills the application, and waits until the adapter has noticed. */
    public void stop(OperatedApplication application) throws InterruptedException {
        application.kill();
        awaitFinding("application_lost", "unavailable");
    }

    @Override
    public void close() {
        kill();
        orphans.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public String toString() {
        return "\n== " + directory.getFileName() + ": " + process;
    }
}
