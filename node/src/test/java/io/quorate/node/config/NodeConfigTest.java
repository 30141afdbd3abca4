package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.http.TlsPaths;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigTest {
    @TempDir
    Path directory = Path.of("");

    private static NodeConfig config(Map<String, String> options) {
        return NodeConfig.of(
                Settings.of(Optional.empty(), Map.of("QUORATE_CHAIN", "dev"), options),
                Map.of("XDG_DATA_HOME", "/data"));
    }

    private Path productionChain() throws IOException {
        return Files.write(directory.resolve("production.json"), TestFounders.genesis(TestFounders.file("secret")));
    }

    @Test
    void anOwnerKeyIsAnAddressInHex() {
        assertThat(config(Map.of("chain", "local", "owner", "ab".repeat(32) + "," + "cd".repeat(34)))
                        .identity()
                        .owners())
                .hasSize(2);
        assertThatThrownBy(() -> config(Map.of("owner", "owner.json"))).hasMessageContaining("hexadecimal digits");
    }

    @Test
    void developmentKeysListenOnLoopbackUnlessToldOtherwise() {
        assertThat(listenAddress(Map.of("chain", "dev"))).isEqualTo("127.0.0.1");
        assertThat(listenAddress(Map.of("chain", "local", "development-key", "bob")))
                .isEqualTo("127.0.0.1");
        assertThat(listenAddress(Map.of("chain", "dev", "listen-addr", "0.0.0.0")))
                .isEqualTo("0.0.0.0");
        assertThat(listenAddress(Map.of("chain", "local"))).isEqualTo("0.0.0.0");
    }

    private static String listenAddress(Map<String, String> options) {
        return config(options).network().listen().getAddress().getHostAddress();
    }

    /** Without its node key on the chain, a node can carry neither evidence nor the requests of owners. */
    @ParameterizedTest
    @ValueSource(strings = {"dev", "local", "local4", "local4-pq"})
    void theMemberFilesOfABuiltInChainHoldTheKeysThatItsNodesUse(String chain) {
        for (Genesis.Member founder : Chains.load(chain).members()) {
            NodeConfig config = config(
                    Map.of("chain", chain, "development-key", founder.name(), "base-path", directory.toString()));
            NodeKeys keys = NodeKeys.load(config, Map.of(), TestKeyCost.CHEAP);
            MemberFile file = MemberFiles.of(founder).orElseThrow();

            assertThat(MemberFiles.keys(file, Role.NODE))
                    .containsExactly(keys.node().publicKey());
            assertThat(MemberFiles.keys(file, Role.OPERATOR))
                    .containsExactly(keys.operator().publicKey());
            assertThat(config.identity().owners()).containsExactly(MemberFiles.owner(file));
        }
    }

    @Test
    void aNodeCanStartFromTheExampleFile() {
        Settings settings = Settings.of(
                Optional.of(Path.of("..", "config", "node.example.toml")),
                Map.of(),
                Map.of("base-path", directory.resolve("example").toString()));

        NodeConfig example = NodeConfig.of(settings, Map.of());

        assertThat(NodeKeys.load(example, Map.of(), TestKeyCost.CHEAP)
                        .consensus()
                        .held())
                .hasSize(1);
    }

    @Test
    void onlyDevelopmentKeysImplyAChain() throws IOException {
        Path file = Files.writeString(directory.resolve("node.toml"), "validator = true\nbase-path = \"data\"");
        for (Settings settings : List.of(
                Settings.defaults(),
                Settings.of(Optional.of(file), Map.of(), Map.of()),
                Settings.of(Optional.empty(), Map.of("QUORATE_VALIDATOR", "true", "QUORATE_CHAIN", ""), Map.of()),
                Settings.of(Optional.empty(), Map.of(), Map.of("tmp", "true")))) {
            assertThatThrownBy(() -> NodeConfig.of(settings, Map.of())).hasMessageStartingWith("no chain is named");
        }

        for (String name : List.of("alice", "bob")) {
            Settings keys = Settings.of(Optional.empty(), Map.of(), Map.of("development-key", name));
            NodeConfig node = NodeConfig.of(keys, Map.of("XDG_DATA_HOME", "/data"));
            assertThat(node.genesis()).isEqualTo(Chains.load("dev"));
            assertThat(node.identity().validator()).isEqualTo(name.equals("alice"));
        }
    }

    @Test
    void onTheDevChainANodeIsAliceByDefault() {
        NodeConfig alone = config(Map.of("chain", "dev"));

        assertThat(alone.identity().development()).contains(DevelopmentKeys.ALICE);
        assertThat(alone.identity().validator()).isTrue();
        assertThat(alone.storage().basePath()).isEqualTo(Path.of("/data/quorate/dev/alice"));
    }

    @Test
    void onTheDevChainAliceOrValidatorAloneIsEnough() {
        NodeConfig.Identity alone = config(Map.of("chain", "dev")).identity();

        assertThat(config(Map.of("chain", "dev", "development-key", "alice")).identity())
                .isEqualTo(alone);
        assertThat(config(Map.of("chain", "dev", "validator", "true")).identity())
                .isEqualTo(alone);
    }

    @Test
    void onTheDevChainANodeWithOtherKeysIsNotAlice() throws IOException {
        NodeConfig.Identity bob =
                config(Map.of("chain", "dev", "development-key", "bob")).identity();
        assertThat(bob.development()).contains(DevelopmentKeys.BOB);
        assertThat(bob.validator()).isFalse();

        assertThat(config(Map.of("chain", "dev", "validator", "false"))
                        .identity()
                        .development())
                .isEmpty();

        Files.createFile(Files.createDirectories(NodeKeys.directory(directory)).resolve("consensus.json"));
        NodeConfig.Identity joined = config(
                        Map.of("chain", "dev", "validator", "true", "base-path", directory.toString()))
                .identity();
        assertThat(joined.development()).isEmpty();
        assertThat(joined.validator()).isTrue();
    }

    @Test
    void aDevelopmentKeyNamesTheNode() {
        NodeConfig bob = config(Map.of("chain", "local", "development-key", "bob", "validator", "true"));

        assertThat(bob.identity().name()).isEqualTo("bob");
        assertThat(bob.genesis().members()).hasSize(3);
    }

    @Test
    void developmentKeysAreRefusedOnAnyOtherChain() throws IOException {
        Path file = productionChain();

        assertThatThrownBy(() -> config(Map.of("chain", file.toString(), "development-key", "alice")))
                .isInstanceOf(OperatorException.class)
                .hasMessage("--alice: these keys are public, and the chain production is not marked as a development"
                        + " chain: use keys of your own (quorate key generate)");
    }

    @Test
    void aKeystoreNeedsAPassphraseExceptOnADevelopmentChain() throws IOException {
        NodeConfig node = config(Map.of(
                "chain",
                productionChain().toString(),
                "base-path",
                directory.resolve("p").toString()));

        assertThatThrownBy(() -> NodeKeys.load(node, Map.of(), TestKeyCost.CHEAP))
                .hasMessageContaining("the keystore needs a passphrase on chain production");
        assertThat(NodeKeys.load(node, Map.of("QUORATE_PASSPHRASE", "correct horse"), TestKeyCost.CHEAP)
                        .passphrase())
                .isPresent();
    }

    @Test
    void twoServersMustNotShareAPort() {
        assertThatThrownBy(() -> config(Map.of("rpc-port", "30333")))
                .hasMessage("--port and --rpc-port are both 30333: give each a port of its own");
        assertThatThrownBy(() -> config(Map.of("rpc-port", "9615", "prometheus-port", "9615")))
                .hasMessage("--rpc-port and --prometheus-port are both 9615: give each a port of its own");
        assertThat(config(Map.of("rpc-port", "9615")).metrics().fixed()).isFalse();
    }

    @Test
    void aMetricsPortIsFixedOnlyIfTheOperatorChoseIt() {
        assertThat(config(Map.of()).metrics().fixed()).isFalse();
        assertThat(config(Map.of("prometheus-port", "9615")).metrics().fixed()).isTrue();
    }

    @Test
    void eachDevelopmentNameHasAMetricsPortThatNoSearchForAFreeOneTakes() throws IOException {
        List<NodeConfig.Metrics> named = Stream.of(DevelopmentKeys.values())
                .map(keys -> config(Map.of("chain", "local", "development-key", keys.id()))
                        .metrics())
                .toList();

        assertThat(named)
                .map(metrics -> metrics.listen().getPort())
                .containsExactly(9615, 9616, 9617, 9618, 9619, 9620);
        assertThat(named).map(NodeConfig.Metrics::fallback).containsOnly(OptionalInt.of(9621));
        assertThat(config(Map.of("chain", "local")).metrics().fallback()).hasValue(9621);
        assertThat(config(Map.of("chain", productionChain().toString()))
                        .metrics()
                        .fallback())
                .hasValue(9616);
    }

    @Test
    void theDoppelgangerCheckIsOnByDefaultExceptOnDevelopmentChains() throws IOException {
        String production = productionChain().toString();

        assertThat(config(Map.of()).voting().doppelgangerCheck()).isFalse();
        assertThat(config(Map.of("doppelganger-check", "true")).voting().doppelgangerCheck())
                .isTrue();
        assertThat(config(Map.of("chain", production)).voting().doppelgangerCheck())
                .isTrue();
        assertThat(config(Map.of("chain", production, "doppelganger-check", "false"))
                        .voting()
                        .doppelgangerCheck())
                .isFalse();
    }

    @Test
    void theHaltHeightIsAtLeastOne() {
        assertThat(config(Map.of()).voting().haltHeight()).isEmpty();
        assertThat(config(Map.of("halt-height", "12")).voting().haltHeight()).contains(new Height(12));
        assertThatThrownBy(() -> config(Map.of("halt-height", "0")))
                .hasMessageStartingWith("--halt-height: \"0\" is too small: give a number from 1 to ");
        assertThatThrownBy(() -> config(Map.of("halt-height", "1.5"))).hasMessageContaining("is not a whole number");
    }

    @Test
    void allBlocksAreKeptOrAtLeastTheLastThousand() {
        assertThat(config(Map.of()).storage().kept()).isEmpty();
        assertThat(config(Map.of("pruning", "archive")).storage().kept()).isEmpty();
        assertThat(config(Map.of("pruning", "1000")).storage().kept()).contains(1_000);
        assertThatThrownBy(() -> config(Map.of("pruning", "all")))
                .hasMessageStartingWith(
                        "--pruning: \"all\" is neither \"archive\" nor a number of blocks: give a number");
        assertThatThrownBy(() -> config(Map.of("pruning", "999")))
                .hasMessageStartingWith("--pruning: \"999\" is too small: give a number from 1000 to ");
    }

    @Test
    void rpcAccessIsConfigurable() {
        NodeConfig.Rpc closed = config(Map.of()).rpc();
        assertThat(closed.tls()).isEmpty();
        assertThat(closed.isPublic()).isFalse();
        assertThat(closed.isExposed()).isFalse();
        assertThat(closed.hosts()).isEmpty();
        assertThat(closed.origins()).isEmpty();
        assertThat(closed.connections()).isEqualTo(1_000);
        NodeConfig.Rpc open = config(Map.of(
                        "rpc-public", "true",
                        "rpc-hosts", "node.example,other.example",
                        "rpc-origins", "https://good.example",
                        "rpc-connections", "5"))
                .rpc();
        assertThat(open.isPublic()).isTrue();
        assertThat(open.hosts()).containsExactly("node.example", "other.example");
        assertThat(open.origins()).containsExactly("https://good.example");
        assertThat(open.connections()).isEqualTo(5);
    }

    @Test
    void rpcIsServedOnLoopbackUnlessExternal() {
        assertThat(config(Map.of()).rpc().listen().getAddress().isLoopbackAddress())
                .isTrue();
        assertThat(config(Map.of("rpc-external", "true", "rpc-behind-proxy", "true"))
                        .rpc()
                        .listen()
                        .getAddress()
                        .isAnyLocalAddress())
                .isTrue();
    }

    @Test
    void externalRpcRequiresTlsOrTheBehindProxyOption() {
        for (String isPublic : List.of("true", "false")) {
            assertThatThrownBy(() -> config(Map.of("rpc-external", "true", "rpc-public", isPublic)))
                    .hasMessageContainingAll("--rpc-external", "--rpc-tls-cert", "--rpc-behind-proxy");
        }
        assertThatThrownBy(() -> config(Map.of("rpc-tls-key", "/key.pem"))).hasMessageContaining("give --rpc-tls-cert");
        assertThat(config(Map.of("rpc-tls-cert", "/both.pem")).rpc().tls())
                .contains(new TlsPaths(Path.of("/both.pem"), Path.of("/both.pem")));
        NodeConfig.Rpc served = config(
                        Map.of("rpc-external", "true", "rpc-tls-cert", "/cert.pem", "rpc-tls-key", "/key.pem"))
                .rpc();
        assertThat(served.tls()).contains(new TlsPaths(Path.of("/cert.pem"), Path.of("/key.pem")));
        assertThat(served.isExposed()).isTrue();
        assertThat(config(Map.of("rpc-behind-proxy", "true")).rpc().isExposed()).isTrue();
    }

    @Test
    void aLogLevelAppliesToAllOrToATarget() {
        LogConfig log = config(Map.of("log", "warn,p2p=debug")).log();

        assertThat(log.level()).isEqualTo("warn");
        assertThat(log.targets()).containsExactly(Map.entry("p2p", "debug"));
        assertThatThrownBy(() -> config(Map.of("log", "p2p=loud")))
                .hasMessageContaining("\"p2p=loud\" is neither LEVEL nor TARGET=LEVEL");
    }

    @Test
    void anUnknownChainIsAnErrorThatSuggestsTheNearestOne() {
        assertThatThrownBy(() -> config(Map.of("chain", "locl")))
                .hasMessage("there is no chain \"locl\"; did you mean \"local\"? (or give the path of a genesis file)");
    }

    @Test
    void aBootnodeMustBeAnAddressWithItsPeerId() {
        assertThatThrownBy(() -> config(Map.of("bootnodes", "/ip4/127.0.0.1/tcp/30333")))
                .hasMessageContaining("--bootnodes: ")
                .hasMessageContaining("lacks its peer id: add /p2p/PEER_ID at the end");
        assertThatThrownBy(() -> config(Map.of("bootnodes", "127.0.0.1:30333"))).hasMessageContaining("--bootnodes: ");
    }

    @Test
    void aNodeKeyIsGeneratedOnceButAConsensusKeyNever() {
        NodeConfig follower = config(
                Map.of("chain", "local", "base-path", directory.resolve("f").toString()));

        NodeKeys first = NodeKeys.load(follower, Map.of(), TestKeyCost.CHEAP);
        NodeKeys again = NodeKeys.load(follower, Map.of(), TestKeyCost.CHEAP);

        assertThat(again.node()).isEqualTo(first.node());
        assertThat(first.consensus().held()).isEmpty();
        NodeConfig validator = config(Map.of(
                "chain",
                "local",
                "validator",
                "true",
                "base-path",
                directory.resolve("f").toString()));
        assertThatThrownBy(() -> NodeKeys.load(validator, Map.of(), TestKeyCost.CHEAP))
                .hasMessageContaining("there is no consensus key in ")
                .hasMessageContaining("quorate key generate --purpose consensus");
    }

    @Test
    void reservedOnlyNeedsReservedNodes() {
        String bob = "/ip4/127.0.0.1/tcp/1/p2p/12D3KooWLkec5mt8tz1sNZW8MMmFfMfwwMJbcpK9BhbET2dN2wj8";
        assertThat(config(Map.of("reserved-nodes", bob)).network().reservedOnly())
                .isFalse();
        assertThat(config(Map.of("reserved-nodes", bob, "reserved-only", "true"))
                        .network()
                        .reservedOnly())
                .isTrue();
        assertThatThrownBy(() -> config(Map.of("reserved-only", "true")))
                .isInstanceOf(OperatorException.class)
                .hasMessage("--reserved-only: without reserved nodes this node would have no peers: list them with "
                        + "--reserved-nodes");
    }

    @Test
    void mdnsIsOffByDefaultAndUselessWithReservedNodesOnly() {
        String bob = "/ip4/127.0.0.1/tcp/1/p2p/12D3KooWLkec5mt8tz1sNZW8MMmFfMfwwMJbcpK9BhbET2dN2wj8";
        assertThat(config(Map.of()).network().mdns()).isFalse();
        assertThat(config(Map.of("mdns", "true")).network().mdns()).isTrue();
        assertThatThrownBy(() -> config(Map.of("reserved-nodes", bob, "reserved-only", "true", "mdns", "true")))
                .isInstanceOf(OperatorException.class)
                .hasMessageStartingWith("--mdns: with --reserved-only");
    }
}
