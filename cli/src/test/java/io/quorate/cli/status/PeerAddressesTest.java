package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.epoll.Epoll;
import io.quorate.cli.CommandResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerAddressesTest {
    @Test
    void aPublicNodeGivesTheAddressesOfItsPeersOnlyToCallersWithAToken(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice", "bob")
                .production()
                .setting("rpc-public", "true")
                .start()) {
            ClusterNode alice = cluster.node("alice");
            RpcConnection anonymous = QuorateClient.at(alice.rpcUrl()).connection();
            for (String method : List.of("net.peers", "consensus.health", "consensus.state", "consensus.validators")) {
                assertThat(anonymous
                                .call(method, RpcConnection.parameters(), Duration.ZERO)
                                .toString())
                        .doesNotContain("127.0.0.1");
            }
            assertThat(alice.node().scrape()).doesNotContain("127.0.0.1");

            String token = cluster.tokenFile("alice").toString();
            assertThat(CommandResult.of("peers", "--rpc", alice.rpcUrl(), "--rpc-token-file", token)
                            .out())
                    .contains("bob", "/ip4/127.0.0.1/")
                    .containsPattern(Epoll.isAvailable() ? " \\d+\\.\\d\\d ms " : " - ");
        }
    }
}
