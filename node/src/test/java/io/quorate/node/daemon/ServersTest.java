package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.LogCapture;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServersTest {
    /** Such as port 443 without root. */
    @Test
    void aForbiddenPortIsNotReportedAsTaken() {
        assertThat(Servers.cannotListen(
                        "RPC port 443", "--rpc-port", new IOException("cannot listen on x port 443 (denied)")))
                .hasMessage("cannot listen on x port 443 (denied): choose another with --rpc-port");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1,   http://127.0.0.1:9944",
        "0.0.0.0,     http://0.0.0.0:9944",
        "::1,         http://[::1]:9944",
        "2001:db8::1, http://[2001:db8::1]:9944",
    })
    void theLoggedAddressIsAValidUrl(String address, String url) throws UnknownHostException {
        assertThat(Servers.url(new InetSocketAddress(InetAddress.getByName(address), 9944)))
                .isEqualTo(url);
    }

    @Test
    void aStopSaysHowManyPendingTransactionsItDropsIfAny(@TempDir Path directory) throws Exception {
        try (LogCapture log = new LogCapture("quorate.node");
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .validators("alice", "bob")
                        .start()) {
            ClusterNode alice = cluster.node("alice");
            cluster.awaitBlocks(1);
            cluster.stop("bob");
            var _ = alice.write("first", "without a quorum");
            var _ = alice.write("second", "without a quorum");
            cluster.await(
                    "both writes are pending", () -> alice.node().pending().size() == 2);

            cluster.stop("alice");

            assertThat(log.lines())
                    .filteredOn(line -> line.startsWith("dropped"))
                    .singleElement()
                    .asString()
                    .startsWith("dropped 2 pending transactions at shutdown");
        }
    }
}
