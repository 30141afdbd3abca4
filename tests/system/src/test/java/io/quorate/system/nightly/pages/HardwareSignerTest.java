package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.Keystore;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.signer.SignerHome;
import io.quorate.simulator.SampleSize;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Document;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Shell;
import io.quorate.system.support.SignedVotes;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows signer.md with SoftHSM2: dave, one of four validators, rotates to a key in the token. Then his two nodes and
 * the signer are killed under load. The depth of the sweeps is the number of kills, and {@code -Dseed=N} sets the
 * random seed.
 */
class HardwareSignerTest {
    static final String PAGE = "operate/signer.md";

    private static final int KILLS = SampleSize.of(1);
    private static final int CLIENT_PAUSE_MS = 40;

    /** The second node key is that of the spare node. */
    private static final TestMember DAVE = TestMember.of("dave", 2);

    @TempDir
    Path directory;

    private final Random random = new Random(Long.getLong("seed", 1));
    private final int port = TestPorts.free();
    private final Rpc signerHttp = new Rpc(TestPorts.free());

    private final Map<String, NodeProcess> processes = new TreeMap<>();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final SignedVotes signed = new SignedVotes();
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private InProcessCluster cluster;
    private MemberProcess dave;
    private MemberProcess spare;
    private Shell shell;
    private List<String> page;

    @BeforeEach
    void makeToken() throws Exception {
        Programs.require("softhsm2-util", "apt-get install softhsm2");
        cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice", "bob", "charlie")
                .absentValidator(DAVE, 100)
                .prepare();
        dave = new MemberProcess(cluster, "dave");
        spare = new MemberProcess(cluster, "spare");
        shell = Shell.in(directory);
        page = Document.of(PAGE).blocks("sh").stream()
                .map(block -> block.strip()
                        .replace("ACCOUNT", DAVE.owner().publicKey().toHex())
                        .replace("OLDKEY", DAVE.consensus().publicKey().toHex()))
                .toList();
        assertThat(page).as("the blocks that this test runs").hasSize(3);

        succeed(
                "umask 077; mkdir tokens; echo directories.tokendir = $PWD/tokens >softhsm.conf; echo 123456 >pin; echo secret >passphrase");
        succeed("softhsm2-util --init-token --free --label quorate --pin 123456 --so-pin 654321");
    }

    @AfterEach
    void stop() {
        clients.shutdownNow();
        processes.values().forEach(NodeProcess::close);
        cluster.close();
    }

    @Test
    void aMissingLibraryAMissingTokenAndAWrongPinEachGetOneLine() throws Exception {
        String newKey = page.get(0).replace("--passphrase-file passphrase", "");
        assertThat(run(newKey.replace("libsofthsm2.so", "none.so")).err())
                .hasLineCount(1)
                .contains("there is no PKCS #11 library", "install");
        assertThat(run(newKey.replace("--token quorate", "--token other")).err())
                .hasLineCount(1)
                .contains("finds no token other", "connect it");
        Programs.Ran wrong = run("echo 000000 >pin; " + newKey);
        assertThat(wrong.err()).hasLineCount(1).contains("wrong PIN for token quorate", "delete signer/wrong-pin");
        assertThat(wrong.status()).isEqualTo(2);
        assertThat(run("echo 123456 >pin; " + newKey).err()).hasLineCount(1).contains("is not tried again");
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aValidatorMovesToATokenAndNeverEquivocatesWhileItsNodesAndSignerAreKilled() throws Exception {
        moveToSigner();
        List<ClusterNode> witnesses = cluster.nodes().subList(0, 2);
        witnesses.forEach(node -> clients.execute(() -> write(new Rpc(node))));

        for (int kill = 0; kill < KILLS; kill++) {
            if (kill == KILLS / 2) {
                // From here on no block is final without the token.
                cluster.stop("charlie");
            }
            awaitVotes();
            MemberProcess voting = awaitVotingNode();
            if (kill % 2 == 0) {
                processes.get(voting.name()).kill();
                startNode(voting);
            } else {
                killSigner(voting);
                startSigner();
            }
        }
        awaitVotes();
        pauseSigner(awaitVotingNode());
        awaitVotes();

        for (ClusterNode node : witnesses) {
            new Rpc(node).assertNobodyIsPunished();
        }
        assertThat(signed.rounds()).isGreaterThan(KILLS);
        processes.get("signer").requestStop();
        assertThat(processes.get("signer").awaitEnd()).isZero();
        for (NodeProcess process : processes.values()) {
            assertThat(process.err()).isEmpty();
            assertThat(process.out()).doesNotContain(" ERROR ", "Exception");
        }
    }

    private MemberProcess awaitVotingNode() throws InterruptedException {
        until(
                "one node to sign and one to wait",
                () -> List.of(signing(dave), signing(spare)).containsAll(List.of("SIGNING", "SIGNER_BUSY")));
        return signing(dave).equals("SIGNER_BUSY") ? spare : dave;
    }

    private void moveToSigner() throws Exception {
        succeed(page.get(0));
        // The spare has a node key, and no consensus key.
        Keystore.open(NodeKeys.directory(cluster.basePath(spare.name())))
                .store("node", DAVE.nodes().get(1), Optional.empty());
        for (String name : List.of("alice", "bob", "charlie")) {
            cluster.start(name, Map.of());
        }
        startNode(dave);
        until(
                "dave to vote with his local key",
                () -> signing(dave).equals("SIGNING")
                        && get(dave.client(), "/ready").status() == 200);
        String rotate = page.get(2) + " --rpc " + dave.client().url();
        assertThat(run(rotate).err()).contains("could not vote with key");
        startSigner();
        until("the signer to serve dave", () -> processes.get(dave.name()).out().contains("serves this node"));
        succeed(rotate);
        startNode(spare);
        until("the rotation", () -> processes.get(dave.name()).out().contains("key rotated"));
    }

    private void startNode(MemberProcess node) throws IOException {
        node.start(
                "--signer=/ip4/127.0.0.1/tcp/" + port + "/p2p/" + new SignerHome(directory.resolve("signer")).peerId());
        processes.put(node.name(), node.process());
    }

    private void startSigner() throws IOException {
        String line = page.get(1)
                        .substring("quorate ".length())
                        .replace(
                                "NODE_ID",
                                PeerIds.of(DAVE.nodes().get(0).publicKey()) + ","
                                        + PeerIds.of(DAVE.nodes().get(1).publicKey()))
                + " --listen-addr 127.0.0.1 --port " + port + " --prometheus-port "
                + signerHttp.url().getPort();
        processes.put(
                "signer",
                NodeProcess.start(
                        List.of("env", "--chdir=" + directory, "SOFTHSM2_CONF=softhsm.conf"),
                        directory,
                        "signer",
                        ChildJava.MAIN,
                        List.of(line.split(" "))));
    }

    /** Also checks its journal for conflicting votes that no other node has received. */
    private void killSigner(MemberProcess voting) throws Exception {
        processes.get("signer").kill();
        signed.gather(directory.resolve("signer/keys/first"), cluster.genesis().chain(), directory.resolve("copy"));
        until("the node to miss its signer", () -> signing(voting).equals("SIGNER_ABSENT"));
        Rpc.Answer health = get(voting.client(), "/health");
        assertThat(health.status()).isEqualTo(503);
        assertThat(health.body()).contains("not connected to its signer").doesNotContain("127.0.0.1");
    }

    private void pauseSigner(MemberProcess voting) throws Exception {
        Rpc metrics = voting.metrics();
        succeed("kill -STOP " + processes.get("signer").pid());
        until(
                "the node to report a slow signer",
                () -> get(metrics, "/metrics").body().contains("consensus_signing{reason=\"signer_slow\"} 0"));
        succeed("kill -CONT " + processes.get("signer").pid());
    }

    /** Waits for a random number of further signatures and acknowledged writes. */
    private void awaitVotes() throws InterruptedException {
        long signatures = signatures() + 15 + random.nextInt(20);
        int writes = acknowledged.get() + 10;
        until("votes and finality", () -> acknowledged.get() >= writes && signatures() >= signatures);
    }

    private long signatures() throws InterruptedException {
        Matcher count = Pattern.compile("signer_signing_seconds_count (\\d+)")
                .matcher(get(signerHttp, "/metrics").body());
        return count.find() ? Long.parseLong(count.group(1)) : 0;
    }

    private String signing(MemberProcess member) throws InterruptedException {
        try {
            return member.client()
                    .answer("consensus.health", Map.of())
                    .at("/result/signing")
                    .asString();
        } catch (IOException e) {
            return "down";
        }
    }

    private static Rpc.Answer get(Rpc server, String path) throws InterruptedException {
        try {
            return server.get(path);
        } catch (IOException e) {
            return new Rpc.Answer(0, "down");
        }
    }

    private void write(Rpc node) {
        for (int i = 0; !clients.isShutdown(); i++) {
            try {
                TimeUnit.MILLISECONDS.sleep(CLIENT_PAUSE_MS);
                if (node.answer("kv.put", Map.of("key", "key-" + i, "value", "v"))
                        .has("result")) {
                    acknowledged.incrementAndGet();
                }
            } catch (IOException e) {
                // Continue with the next key.
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void until(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what, () -> processes + "\n" + cluster, () -> {
            assertThat(processes.values()).allMatch(process -> process.err().isEmpty());
            return condition.holds();
        });
    }

    private Programs.Ran run(String lines) throws IOException, InterruptedException {
        return shell.run("export SOFTHSM2_CONF=softhsm.conf\n" + lines);
    }

    private void succeed(String lines) throws IOException, InterruptedException {
        Programs.Ran ran = run(lines);
        assertThat(ran.status()).as(ran.toString()).isZero();
    }
}
