package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.types.PeerId;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** install.md, Changing settings while it runs: {@code SIGHUP} reloads all that it can, or nothing. */
class ReloadTest {
    @TempDir
    private Path directory = Path.of("");

    private Path config = directory;

    private void hangUp(NodeProcess process) throws IOException, InterruptedException {
        Programs.Ran kill = Programs.run(directory, "", List.of("/bin/sh", "-c", "kill -HUP " + process.pid()));
        assertThat(kill.status()).as(kill.toString()).isZero();
    }

    private void write(String text) throws IOException {
        Files.writeString(config, text);
    }

    private static void awaitLine(NodeProcess process, String part) throws InterruptedException {
        Await.until("the line: " + part, process::toString, () -> {
            assertThat(process.isAlive()).as(process.toString()).isTrue();
            return process.out().contains(part);
        });
    }

    private static long lines(NodeProcess process, String part) {
        return process.out().lines().filter(line -> line.contains(part)).count();
    }

    @Test
    void sighupReloadsLogLevelsReservedNodesAndPoliciesOrNoneOfThem() throws Exception {
        config = directory.resolve("node.toml");
        write("log = [\"info\"]\n");
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                        .shortIntervals()
                        .validators("alice", "bob")
                        .prepare();
                MemberProcess alice = new MemberProcess(cluster, "alice")) {
            PeerId bob = PeerIds.of(cluster.keys("bob").nodes().get(0).publicKey());
            PeerId nonMember = NodeKey.of(new byte[32]).peerId();
            String bobsPort = String.valueOf(TestPorts.free());
            alice.start("--config", config.toString());
            alice.client().awaitHeight(0);
            NodeProcess process = alice.process();

            write("log = [\"info\", \"views=debug\"]\nreserved-nodes = [\"/ip4/127.0.0.1/tcp/" + bobsPort + "/p2p/"
                    + bob + "\", \"/ip4/127.0.0.1/tcp/1/p2p/" + nonMember + "\"]\npolicies = [\"alice/releases\"]\n");
            hangUp(process);
            awaitLine(process, "reloaded the settings: log level info and {views=debug}, 2 reserved nodes");
            assertThat(process.out()).doesNotContain("DEBUG");
            cluster.start("bob", Map.of("port", bobsPort, "bootnodes", alice.address()));
            awaitLine(process, "DEBUG views");
            assertThat(isBannedOnRequest(alice, nonMember))
                    .as("reserved, so never")
                    .isFalse();

            // If this log level were applied, the warnings below would not appear.
            String missingWebhooks = "log = [\"off\"]\nwebhooks-file = \"none\"\ndashboard-url = \"https://a\"\n";
            for (String wrong : List.of(
                    missingWebhooks,
                    "log = [\"loud\"]\n",
                    "no-such-key = 1\n",
                    "log = [",
                    "reserved-nodes = [\"x\"]\n")) {
                long before = lines(process, "reload failed, settings unchanged");
                write(wrong);
                hangUp(process);
                Await.until("a word about " + wrong, process::toString, () -> {
                    return lines(process, "reload failed, settings unchanged") == before + 1;
                });
            }
            Files.delete(config);
            hangUp(process);
            awaitLine(process, "there is no configuration file");
            assertThat(isBannedOnRequest(alice, nonMember)).as("reserved still").isFalse();
            assertThat(alice.client()
                            .result("approvals.waiting", Map.of("consistency", "stale"))
                            .get("unknownPins"))
                    .hasToString("[\"alice/releases\"]");

            write("log = [\"info\"]\n");
            hangUp(process);
            awaitLine(process, "reloaded the settings: log level info, 0 reserved nodes");
            assertThat(isBannedOnRequest(alice, nonMember))
                    .as("reserved no longer")
                    .isTrue();
            assertThat(process.err()).isEmpty();
        }
    }

    /** The launcher starts Java with the signal ignored, and so does nohup. */
    @Test
    void aNodeThatStartsWithSighupIgnoredSurvivesItAtAnyMomentAndStillReloads() throws Exception {
        List<String> launcher = List.of("env", "--ignore-signal=HUP");
        List<String> words = List.of(
                "--exit-with-parent", "--chain=dev", "--tmp", "--port=0", "--rpc-port=0", "--prometheus-port=0");
        try (NodeProcess node = NodeProcess.start(launcher, directory, "node", ChildJava.MAIN, words)) {
            Await.until("Java to replace env", node::toString, () -> {
                return ProcessHandle.of(node.pid())
                        .flatMap(process -> process.info().command())
                        .filter(command -> command.endsWith("/java"))
                        .isPresent();
            });

            Await.until("a reload", node::toString, () -> {
                try {
                    hangUp(node);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
                assertThat(node.isAlive()).as(node.toString()).isTrue();
                return node.out().contains("reloaded the settings");
            });

            node.requestStop();
            assertThat(node.awaitEnd()).as(node.toString()).isZero();
        }
    }

    private static boolean isBannedOnRequest(MemberProcess member, PeerId peer) throws InterruptedException {
        JsonNode answer = member.client().result("net.ban", Map.of("target", peer.text(), "seconds", 1));
        return answer.has("ban");
    }
}
