package io.quorate.system.nightly.programs;

import static io.quorate.system.support.AdapterProcess.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.AdapterProcess;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * CometBFT's unchanged applications run on four validators. Its Go client sends transactions to all copies while bob's
 * application, charlie's adapter and dave's node are killed, and then checks every answer at every copy (check.go).
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CometApplicationsTest {
    private static final String DRIVER =
            Path.of("target", "cometbft-driver").toAbsolutePath().toString();
    private static final int BUILD_MINUTES = 15;
    private static final int ANSWERS_PER_STEP = 3;
    private static final int BOB = 1;
    private static final int CHARLIE = 2;

    @TempDir
    private Path directory;

    private InProcessCluster cluster;
    private MemberProcess dave;
    private NodeProcess load;
    private final List<AdapterProcess> adapters = new ArrayList<>();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    @BeforeAll
    @Timeout(value = BUILD_MINUTES + 1, unit = TimeUnit.MINUTES)
    static void build(@TempDir Path output) throws Exception {
        String go = Programs.require("go", "install Go 1.27 or newer, as .ci/run does")
                .toString();
        List<String> command = List.of(go, "-C", "src/test/cometbft", "build", "-buildvcs=false", "-o", DRIVER, ".");
        Programs.Ran built = Programs.run(output, "", command, BUILD_MINUTES);
        assertThat(built.status()).as(built.err()).isZero();
    }

    @AfterEach
    void stopAll() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    /** It is here because the build above has compiled what it imports. Vetting would analyse all that again. */
    @Test
    void theComparisonWithCometBftPassesItsChecksAndUnitTests() throws Exception {
        Programs.require("shellcheck", "apt-get install shellcheck");
        Programs.Ran ran = Programs.run(directory, """
                shellcheck ../../scripts/cometbft-benchmark
                cd src/test/cometbft
                test -z "$("$(go env GOROOT)/bin/gofmt" -l compare traffic)"
                go test -vet=off -count=1 ./compare
                """, List.of("sh", "-exs"), BUILD_MINUTES);

        assertThat(ran.status()).as(ran::toString).isZero();
    }

    @Test
    void kvstoreRunsUnderTheAdapterOnAUnixSocket() throws Exception {
        startNetwork();
        for (String member : MEMBERS) {
            startAdapter(member, "--app=unix://" + directory.resolve(member + ".sock"), "--run=" + serveKvstore());
        }
        startLoad("kvstore");

        assertThat(adapters.get(BOB).children()).isNotEmpty().allSatisfy(ProcessHandle::destroyForcibly);
        awaitAnswers(adapters);
        killAndStartAdapter();
        awaitAnswers(adapters);
        killAndStartNode();

        checkAnswers();
    }

    @Test
    void e2eRunsBesideTheAdapterOnTcp() throws Exception {
        startNetwork();
        List<E2eApplication> applications =
                MEMBERS.stream().map(E2eApplication::new).toList();
        for (E2eApplication application : applications) {
            application.start();
            startAdapter(application.member, "--app=" + application.address);
        }
        startLoad("e2e");

        adapters.get(BOB).stop(applications.get(BOB));
        awaitAnswers(adapters.subList(0, BOB));
        applications.get(BOB).start();
        adapters.get(BOB).awaitReady(applications.get(BOB));
        awaitAnswers(adapters);
        killAndStartAdapter();
        adapters.get(CHARLIE).awaitReady(applications.get(CHARLIE));
        awaitAnswers(adapters);
        killAndStartNode();

        checkAnswers();
    }

    @Test
    void aDevnetRunsTheApplicationAndEndsIt() throws Exception {
        NodeProcess devnet = closeLater(NodeProcess.start(
                directory,
                "devnet",
                List.of(
                        "devnet",
                        "--free-ports",
                        "--validators=1",
                        "--abci-port=" + TestPorts.free(),
                        "--abci=" + serveKvstore())));
        Matcher hint = Pattern.compile("curl http://127.0.0.1:(\\d+)/").matcher("");
        Await.until(
                "the adapter's address",
                devnet::toString,
                () -> hint.reset(devnet.out()).find());
        Rpc adapter = new Rpc(Integer.parseInt(hint.group(1)), devnet);
        List<ProcessHandle> children =
                ProcessHandle.of(devnet.pid()).orElseThrow().descendants().toList();
        children.forEach(child -> started.push(child::destroyForcibly));
        assertThat(children).anyMatch(child -> child.info().command().orElse("").endsWith("cometbft-driver"));

        adapter.await(
                "admission",
                () -> adapter.get("/broadcast_tx_sync?tx=%22colour=blue%22")
                        .json()
                        .has("result"));
        adapter.await(
                "the value",
                () -> adapter.get("/abci_query?data=%22colour%22")
                        .json()
                        .at("/result/response/value")
                        .asString()
                        .equals("Ymx1ZQ=="));

        devnet.requestStop();
        devnet.awaitEnd();
        // A process that has ended has no command, even if nobody has reaped it yet.
        Await.until(
                "the end of all processes",
                devnet::toString,
                () -> children.stream().allMatch(child -> child.info().command().isEmpty()));
    }

    private static String serveKvstore() {
        return "'" + DRIVER + "' serve kvstore";
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        started.push(resource);
        return resource;
    }

    private void startNetwork() throws Exception {
        cluster = closeLater(AdapterProcess.network(directory).absent("dave").start());
        dave = closeLater(new MemberProcess(cluster, "dave"));
        dave.start();
    }

    private void startAdapter(String member, String... options) throws Exception {
        Rpc node = member.equals(dave.name()) ? dave.client() : new Rpc(cluster.node(member));
        adapters.add(closeLater(new AdapterProcess(directory.resolve(member), node, options)));
    }

    private void startLoad(String application) throws Exception {
        List<String> command = new ArrayList<>(List.of(DRIVER, "check", application));
        for (AdapterProcess adapter : adapters) {
            adapter.client().awaitStatus("/ready", 200);
            command.add(url(adapter));
        }
        load = closeLater(NodeProcess.startCommand(directory, "load", command));
        awaitAnswers(adapters);
    }

    private static String url(AdapterProcess adapter) {
        return "http://" + adapter.client().url().getAuthority();
    }

    private void killAndStartAdapter() throws Exception {
        adapters.get(CHARLIE).kill();
        awaitAnswers(adapters.subList(0, CHARLIE));
        adapters.get(CHARLIE).start();
    }

    private void killAndStartNode() throws Exception {
        dave.process().kill();
        awaitAnswers(adapters.subList(0, CHARLIE + 1));
        dave.start();
        dave.client().awaitStatus("/ready", 200);
        awaitAnswers(adapters);
    }

    /** Waits for more answers from each of these adapters than can have been under way. */
    private void awaitAnswers(List<AdapterProcess> serving) throws InterruptedException {
        String before = load.out();
        Await.until("further answers", () -> load + "" + adapters + dave, () -> {
            assertThat(load.isAlive()).as(load::toString).isTrue();
            List<String> lines = load.out().substring(before.length()).lines().toList();
            return serving.stream()
                    .allMatch(
                            adapter -> Collections.frequency(lines, "answered by " + url(adapter)) >= ANSWERS_PER_STEP);
        });
    }

    private void checkAnswers() throws Exception {
        load.requestStop();
        assertThat(load.awaitEnd()).as(() -> load + "" + adapters).isZero();
        assertThat(load.out()).contains("4 copies agree");
        for (AdapterProcess adapter : adapters) {
            adapter.awaitAgreed();
            assertThat(adapter.finding("member_diverged")).isEmpty();
        }
    }

    private final class E2eApplication implements AdapterProcess.OperatedApplication {
        private final String member;
        private final String address = "tcp://127.0.0.1:" + TestPorts.free();
        private NodeProcess process;

        E2eApplication(String member) {
            this.member = member;
        }

        @Override
        public void start() throws IOException {
            String name = member + "-application";
            List<String> command = List.of(
                    "env", "ABCI_ADDRESS=" + address, "ABCI_HOME=" + directory.resolve(name), DRIVER, "serve", "e2e");
            process = closeLater(NodeProcess.startCommand(directory, name, command));
        }

        @Override
        public void kill() throws InterruptedException {
            process.kill();
        }
    }
}
