package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.TestPorts;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** monitor.md, Logs: the logged listen address works as a bootnode address. */
class ListenTest {
    private static final Pattern LISTENING = Pattern.compile("listening on (/\\S+)");

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aLoggedIpv6AddressWorksAsABootnode() throws Exception {
        Assumptions.assumeTrue(TestPorts.hasIp6(), "this machine has no ::1");
        try (LogCapture log = new LogCapture("quorate", Level.INFO);
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .validators("alice", "bob")
                        .setting("listen-addr", "::1")
                        .prepare()) {
            ClusterNode alice = cluster.start("alice", Map.of());
            Matcher logged = LISTENING.matcher(String.join("\n", log.lines()));
            assertThat(logged.find()).isTrue();
            assertThat(logged.group(1))
                    .startsWith("/ip6/::1/tcp/" + alice.node().port() + "/p2p/12D3KooW");

            cluster.start("bob", Map.of("bootnodes", logged.group(1)));

            cluster.awaitConnected();
        }
    }
}
