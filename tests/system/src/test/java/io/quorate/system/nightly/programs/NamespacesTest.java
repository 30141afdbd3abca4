package io.quorate.system.nightly.programs;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.EVE;
import static io.quorate.crypto.keystore.DevelopmentKeys.FERDIE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.system.support.Namespace;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * network.md, Discovery: nodes with addresses of their own find each other through firewalls and port mappings. The
 * chain needs two of alice, bob and charlie. It takes root and minutes.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class NamespacesTest {
    @TempDir
    private Path directory = Path.of("");

    /** The first one holds the bridge. */
    private final List<Namespace> namespaces = new ArrayList<>();

    private final List<NodeProcess> nodes = new ArrayList<>();
    private Path genesis;

    @BeforeEach
    void makeABridge() throws Exception {
        Namespace.orSkip(directory);
        namespace().run("ip link add name bridge0 up type bridge");
    }

    /**
     * Eve and ferdie are full nodes. Their node keys belong to charlie, because nodes connect only to those of members.
     */
    @BeforeEach
    void writeGenesis() throws IOException {
        genesis = InProcessCluster.in(directory)
                .shortIntervals()
                .absentValidator(member(ALICE, ALICE.node()), 100)
                .absentValidator(member(BOB, BOB.node()), 100)
                .absentValidator(member(CHARLIE, CHARLIE.node(), EVE.node(), FERDIE.node()), 100)
                .prepare()
                .genesisFile();
    }

    private static TestMember member(DevelopmentKeys keys, KeyEntry... nodes) {
        return new TestMember(keys.id(), keys.owner(), keys.operator(), keys.consensus(), List.of(nodes));
    }

    @AfterEach
    void stop() {
        nodes.forEach(NodeProcess::close);
        namespaces.forEach(Namespace::close);
    }

    @Test
    void mdnsFindsPeersOnceItsPortIsOpenAndAfterAllAddressesHaveChanged() throws Exception {
        Namespace alice = host("192.0.2.1");
        Namespace bob = host("192.0.2.2");
        alice.filter("input", "ip saddr 192.0.2.2 udp dport 5353 counter drop");
        bob.filter("input", "ip saddr 192.0.2.1 udp dport 5353 counter drop");
        start(alice, ALICE, "--validator", "--mdns");
        start(bob, BOB, "--validator", "--mdns");
        await("questions at both firewalls", () -> alice.counted() > 1 && bob.counted() > 1);
        await("no peer", () -> call(alice, "net.peers").path("count").asInt(-1) == 0);

        alice.run("nft flush ruleset");
        bob.run("nft flush ruleset");
        awaitPeer(alice, BOB, "/ip4/192.0.2.2/");
        awaitBlocks(alice);

        alice.run("ip address flush dev eth0; ip address add 198.51.100.1/24 dev eth0");
        bob.run("ip address flush dev eth0; ip address add 198.51.100.2/24 dev eth0");
        awaitPeer(alice, BOB, "/ip4/198.51.100.2/");
        await("the new address in the log", () -> nodes.get(0).out().contains("announces this node at 198.51.100.1"));
        awaitBlocks(alice);
    }

    @Test
    void aNodeBehindAPortMappingIsReachedOnlyWithItsPublicAddress() throws Exception {
        Namespace bobsRouter = host("192.0.2.2");
        Namespace bob = behind(bobsRouter, "10.2.0");
        bobsRouter.translate("prerouting", "iifname eth0 tcp dport 31000 dnat to 10.2.0.2:30333");
        Namespace charlie = behind(host("192.0.2.3"), "10.3.0");
        charlie.filter("output", "ip daddr 10.2.0.2 counter");
        String bootnode = bootnode("192.0.2.1", EVE);
        start(host("192.0.2.1"), EVE);
        start(charlie, CHARLIE, "--validator", bootnode);
        try (NodeProcess hidden = start(bob, BOB, "--validator", bootnode)) {
            await("dials of bob's private address", () -> charlie.counted() > 1);
            awaitPeer(charlie, EVE, "/ip4/192.0.2.1/");
            assertThat(address(charlie, BOB)).as(hidden::toString).isEmpty();
        }

        start(bob, BOB, "--validator", bootnode, "--public-addr=/ip4/192.0.2.2/tcp/31000");
        awaitPeer(charlie, BOB, "/ip4/192.0.2.2/tcp/31000");
        awaitBlocks(charlie);
    }

    /**
     * Bob's record goes to ferdie, and from there to eve, who does not forward it. Bob can't dial alice. So alice has
     * to ask eve, or to wait for eve's next sample of records.
     */
    @Test
    void aValidatorFindsAnotherThreeConnectionsAway() throws Exception {
        Namespace alice = host("192.0.2.1");
        Namespace eve = host("192.0.2.2");
        Namespace ferdie = host("192.0.2.3");
        Namespace bob = host("192.0.2.4");
        alice.filter("input", "tcp dport 30333 drop");
        ferdie.filter("input", "ip saddr 192.0.2.1 drop");
        bob.filter("input", "ip saddr 192.0.2.2 drop");
        start(eve, EVE);
        start(ferdie, FERDIE, bootnode("192.0.2.2", EVE));
        start(alice, ALICE, "--validator", bootnode("192.0.2.2", EVE));
        awaitPeer(eve, ALICE, "/ip4/192.0.2.1/");
        awaitPeer(eve, FERDIE, "/ip4/192.0.2.3/");

        start(bob, BOB, "--validator", bootnode("192.0.2.3", FERDIE));
        awaitPeer(alice, BOB, "/ip4/192.0.2.4/tcp/30333");
        awaitBlocks(alice);
        assertThat(address(alice, FERDIE)).isEmpty();
        assertThat(address(eve, BOB)).isEmpty();
    }

    private Namespace namespace() throws IOException {
        Namespace made = Namespace.create(directory);
        namespaces.add(made);
        return made;
    }

    /** A machine at the bridge. */
    private Namespace host(String address) throws IOException, InterruptedException {
        Namespace host = namespace();
        String port = "port" + namespaces.size();
        namespaces.get(0).connect(port, host, address);
        namespaces.get(0).run("ip link set " + port + " master bridge0");
        return host;
    }

    /** Machine 2 of a private network. Others see the address of its router. */
    private Namespace behind(Namespace router, String network) throws IOException, InterruptedException {
        Namespace host = namespace();
        router.connect("inside", host, network + ".2");
        router.run("ip address add " + network + ".1/24 dev inside; echo 1 >/proc/sys/net/ipv4/ip_forward");
        router.translate("postrouting", "oifname eth0 masquerade");
        host.run("ip route add default via " + network + ".1");
        return host;
    }

    private NodeProcess start(Namespace host, DevelopmentKeys keys, String... options) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("--" + keys.id(), "--chain=" + genesis, "--listen-addr=0.0.0.0", "--exit-with-parent"));
        words.addAll(List.of("--base-path", directory.resolve(keys.id()).toString()));
        words.addAll(List.of(options));
        NodeProcess node = NodeProcess.start(host.launcher(), directory, keys.id(), "io.quorate.dist.Main", words);
        nodes.add(node);
        return node;
    }

    private static String bootnode(String address, DevelopmentKeys keys) {
        return "--bootnodes=/ip4/" + address + "/tcp/30333/p2p/"
                + PeerIds.of(keys.node().publicKey());
    }

    /** The result of a call, which is missing while the node starts. */
    private static JsonNode call(Namespace host, String method) throws InterruptedException {
        String body =
                host.run("curl -s --noproxy '*' -m 30 127.0.0.1:9944 -d '" + Rpc.body(method, Map.of()) + "' || true");
        return new Rpc.Answer(200, body).json().path("result");
    }

    /** The address of a connected peer; empty if it is not connected. */
    private static String address(Namespace host, DevelopmentKeys peer) throws InterruptedException {
        for (JsonNode connected : call(host, "net.peers").path("peers")) {
            if (connected
                    .path("id")
                    .asString()
                    .equals(PeerIds.of(peer.node().publicKey()).toString())) {
                return connected.path("address").asString();
            }
        }
        return "";
    }

    private void awaitPeer(Namespace host, DevelopmentKeys peer, String at) throws InterruptedException {
        await(peer.id() + " at " + at, () -> address(host, peer).startsWith(at));
    }

    private void awaitBlocks(Namespace host) throws InterruptedException {
        long height = call(host, "chain.head").path("height").asLong();
        await("new blocks", () -> call(host, "chain.head").path("height").asLong() > height + 1);
    }

    /** Looks only at every tenth poll, as each look starts processes. */
    private void await(String what, Await.Condition condition) throws InterruptedException {
        AtomicInteger polls = new AtomicInteger();
        Await.until(what, nodes::toString, () -> polls.getAndIncrement() % 10 == 0 && condition.holds());
    }
}
