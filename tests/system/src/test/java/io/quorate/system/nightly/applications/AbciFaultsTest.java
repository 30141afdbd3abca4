package io.quorate.system.nightly.applications;

import static io.quorate.system.support.AdapterProcess.LOG;
import static io.quorate.system.support.AdapterProcess.MEMBERS;
import static io.quorate.system.support.AdapterProcess.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.BatchFormat;
import io.quorate.apps.abci.proto.AdapterProto.BatchPart;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.AdapterProcess;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Four members run {@link JournalApplication}. The tests share them, and each must leave all copies in agreement. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AbciFaultsTest {
    private record MemberCopy(String name, Rpc node, AdapterProcess adapter, JournalApplication application) {}

    private final List<MemberCopy> copies = new ArrayList<>();
    /** What every journal must hold. */
    private final List<String> executed = new ArrayList<>();

    private InProcessCluster cluster;
    private MemberCopy alice;
    private MemberCopy dave;
    private List<MemberCopy> allButDave;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        // The proposal that skips an entry takes effect with the next epoch.
        cluster = AdapterProcess.network(directory)
                .genesis(json -> json.put("epochDuration", "2s"))
                .start();
        for (String name : MEMBERS) {
            Rpc node = new Rpc(cluster.node(name));
            JournalApplication application = new JournalApplication();
            AdapterProcess adapter =
                    new AdapterProcess(directory.resolve(name), node, "--app=" + application.address());
            copies.add(new MemberCopy(name, node, adapter, application));
        }
        alice = copies.get(0);
        dave = copies.get(3);
        allButDave = copies.subList(0, 3);
        startApplications(copies);
    }

    @AfterEach
    void allCopiesServeAndAgree() throws Exception {
        executeAtEach(copies);
        for (MemberCopy copy : copies) {
            awaitExecuted(copy);
            copy.adapter.awaitAgreed();
        }
    }

    @AfterAll
    void stop() {
        for (MemberCopy copy : copies) {
            copy.adapter.close();
            copy.application.kill();
        }
        cluster.close();
    }

    @Test
    void aCopyThatDivergesIsNamedAndStopsServingUntilItIsRestored() throws Exception {
        dave.application.diverge();
        executeAtEach(List.of(alice));

        dave.adapter.awaitFinding("diverged", "differs from the agreed state");
        for (MemberCopy copy : allButDave) {
            copy.adapter.awaitFinding("member_diverged", "diverged: dave at entry");
            copy.node.await("dave's name", () -> namesDave(copy.node));
        }
        Rpc stopped = dave.adapter.client();
        assertThat(stopped.get("/health").status()).isEqualTo(503);
        assertThat(stopped.get("/ready").status()).isEqualTo(503);
        for (String call : List.of("/abci_query?data=0x00", "/block?height=1", "/broadcast_tx_sync?tx=0x00")) {
            assertThat(stopped.get(call).json().path("error").toString())
                    .as(call)
                    .contains("differs from the agreed state");
        }
        executeAtEach(allButDave);
        alice.adapter.awaitAgreed();
        assertThat(dave.application.journal()).hasSize(executed.size() - allButDave.size());

        dave.adapter.stop(dave.application);
        dave.application.reinstall();
        startApplications(List.of(dave));
        for (MemberCopy copy : copies) {
            copy.node.await(
                    "dave's recovery",
                    () -> !namesDave(copy.node)
                            && copy.adapter.finding("member_diverged").isEmpty());
        }
    }

    private static boolean namesDave(Rpc node) throws InterruptedException {
        return node.result("consensus.health", Map.of()).toString().contains("the program of dave has diverged");
    }

    @Test
    void anEntryThatCrashesEveryCopyIsSkippedByTheAdvisedProposal() throws Exception {
        send(alice, JournalApplication.CRASH);
        alice.node.await(
                "the entry", () -> !entriesWith(JournalApplication.CRASH).isEmpty());
        long index = entriesWith(JournalApplication.CRASH).get(0);
        for (MemberCopy copy : copies) {
            copy.adapter.awaitFinding("application_lost", "at entry " + index + " of alice");
        }

        String remedy = alice.adapter.remedy("application_lost");
        String proposed = asOwner(alice, remedy.substring(remedy.indexOf("log share")));
        Matcher approval = Pattern.compile("proposal approve \\w+").matcher(proposed);
        assertThat(approval.find()).as(proposed).isTrue();
        for (MemberCopy copy : copies.subList(1, 3)) {
            asOwner(copy, approval.group());
        }
        for (MemberCopy copy : copies) {
            copy.node.await(
                    "the skip", () -> agreement(copy).at("/skips/0/first").asLong() == index);
        }

        startApplications(copies);
    }

    /** All owners use one node, which therefore knows the proposal. */
    private String asOwner(MemberCopy copy, String line) throws InterruptedException {
        alice.node.awaitStatus("/ready", 200);
        return Cli.succeed(line + " --yes --rpc-timeout 2m --rpc " + alice.node.url() + " --owner-key "
                + cluster.ownerKeyFile(copy.name));
    }

    @Test
    void aMemberThatAppendsGarbageDelaysTheOthersByAtMostItsWindow() throws Exception {
        // However slow the copies are, no more than a window of garbage can wait in front of an honest batch.
        for (MemberCopy copy : copies) {
            copy.adapter.stop(copy.application);
        }
        dave.node.await(
                "a full window",
                () -> appendGarbage().contains("WINDOW_FULL")
                        && agreement(dave).at("/members/3/unagreedEntries").asLong() == WINDOW);
        int before = executed.size();

        AtomicBoolean enough = new AtomicBoolean();
        FutureTask<Void> flood = new FutureTask<>(() -> {
            dave.node.await("the end of the flood", () -> {
                appendGarbage();
                return enough.get();
            });
            return null;
        });
        new Thread(flood, "flood").start();
        try {
            startApplications(allButDave);
            // A quarter of the garbage reaches the application, so this lasts for about four windows.
            alice.node.await("several windows of garbage", () -> {
                executeAtEach(allButDave);
                return alice.application.rejections() >= WINDOW;
            });
        } finally {
            enough.set(true);
            flood.get();
        }

        awaitExecuted(alice);
        for (String tx : executed.subList(before, executed.size())) {
            assertThat(entriesWith(tx)).as("the attempts that %s needed", tx).hasSize(1);
        }
        startApplications(List.of(dave));
    }

    /** Appends each kind of garbage four times, and returns the node's answers. */
    private String appendGarbage() throws IOException, InterruptedException {
        ByteString noise = ByteString.copyFromUtf8("noise");
        BatchPart.Builder part = BatchPart.newBuilder().setNumber(1).setData(noise);
        ByteString undecodable = part.setCount(1).build().toByteString();
        ByteString unfinished = part.setCount(2).build().toByteString();
        ByteString rejected = BatchFormat.encode(1, List.of(noise, ByteString.copyFromUtf8(JournalApplication.INVALID)))
                .get(0);
        String calls = Stream.of(noise, undecodable, rejected, unfinished)
                .map(data -> Rpc.body("log.append", Map.of("log", LOG, "dataHex", hex(data))))
                .collect(Collectors.joining(","));
        return dave.node
                .post("[" + String.join(",", Collections.nCopies(4, calls)) + "]")
                .body();
    }

    private static void startApplications(List<MemberCopy> stopped) throws Exception {
        for (MemberCopy copy : stopped) {
            copy.application.start();
        }
        for (MemberCopy copy : stopped) {
            copy.adapter.awaitReady(copy.application);
        }
    }

    private void executeAtEach(List<MemberCopy> serving) throws InterruptedException {
        for (MemberCopy copy : serving) {
            String tx = "transaction " + executed.size() + " at " + copy.name;
            executed.add(tx);
            send(copy, tx);
            awaitExecuted(copy);
        }
    }

    private static void send(MemberCopy copy, String tx) throws InterruptedException {
        Rpc adapter = copy.adapter.client();
        String call = "/broadcast_tx_sync?tx=0x" + hex(ByteString.copyFromUtf8(tx));
        adapter.await("the admission of " + tx, () -> adapter.get(call).json().has("result"));
    }

    private void awaitExecuted(MemberCopy copy) throws InterruptedException {
        copy.adapter
                .client()
                .await("all transactions", () -> copy.application.journal().size() >= executed.size());
        assertThat(copy.application.journal()).isEqualTo(executed);
    }

    /** Has no fields while the member's node is too stale to answer. */
    private static JsonNode agreement(MemberCopy copy) throws IOException, InterruptedException {
        return copy.node.answer("log.agreement", Map.of("log", LOG)).path("result");
    }

    private List<Long> entriesWith(String tx) throws InterruptedException {
        List<JsonNode> entries = new ArrayList<>();
        alice.node.await("the whole log", () -> {
            JsonNode page = alice.node
                    .answer("log.read", Map.of("log", LOG, "from", entries.size() + 1, "limit", 1_000))
                    .path("result");
            page.path("entries").forEach(entries::add);
            return page.path("newest").asLong(-1) == entries.size();
        });
        return entries.stream()
                .filter(entry -> entry.required("dataHex").asString().contains(hex(ByteString.copyFromUtf8(tx))))
                .map(entry -> entry.required("index").asLong())
                .toList();
    }

    private static String hex(ByteString data) {
        return HexFormat.of().formatHex(data.toByteArray());
    }
}
