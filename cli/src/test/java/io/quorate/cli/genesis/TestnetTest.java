package io.quorate.cli.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.CommandResult;
import io.quorate.cli.options.MemberFileOption;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.config.Settings;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestnetTest {
    @TempDir
    Path directory = Path.of("");

    private CommandResult run(String... options) {
        String[] words = new String[options.length + 3];
        words[0] = "testnet";
        words[1] = "--out";
        words[2] = net().toString();
        System.arraycopy(options, 0, words, 3, options.length);
        return CommandResult.of(words);
    }

    private Path net() {
        return directory.resolve("net");
    }

    /** The configuration of a node started in a machine's directory, with absolute paths. */
    private NodeConfig config(Path machine) {
        Settings settings = Settings.of(
                Optional.of(machine.resolve("node.toml")),
                Map.of(),
                Map.of(
                        "chain",
                        machine.resolve("genesis.json").toString(),
                        "base-path",
                        machine.resolve("data").toString(),
                        "passphrase-file",
                        machine.resolve("passphrase").toString()));
        return NodeConfig.of(settings, Map.of());
    }

    @Test
    void everyMachineHasItsKeysFromGenesis() {
        assertThat(run("--validators", "2").status()).isZero();
        Genesis genesis = GenesisFile.read(net().resolve("genesis.json"));
        assertThat(genesis.development()).isFalse();
        assertThat(genesis.blockInterval()).hasSeconds(5);

        for (int i = 0; i < 2; i++) {
            NodeConfig config = config(net().resolve("validator-" + (i + 1)));
            NodeKeys keys = NodeKeys.load(config, Map.of(), TestKeyCost.CHEAP);
            Genesis.Member member = genesis.members().get(i);

            assertThat(config.genesis().chain()).isEqualTo(genesis.chain());
            assertThat(config.identity().validator()).isTrue();
            assertThat(config.identity().name()).isEqualTo(member.name());
            assertThat(keys.consensus().active().orElseThrow()).isEqualTo(member.consensusKey());
            MemberFile file = MemberFileOption.read(net().resolve("members/" + member.name() + ".json"));
            assertThat(MemberFiles.of(member)).contains(file);
            assertThat(MemberFiles.keys(file, Role.OPERATOR))
                    .containsExactly(keys.operator().publicKey());
            assertThat(MemberFiles.keys(file, Role.NODE))
                    .containsExactly(keys.node().publicKey());
            assertThat(keys.keystore().list()).containsExactly("consensus", "node", "operator", "reader");
            Path owner = net().resolve("owners").resolve(member.name());
            assertThat(config.identity().owners())
                    .containsExactly(member.account())
                    .containsExactly(Keystore.open(owner)
                            .load("owner", PassphraseSource.read(Optional.of(owner.resolve("passphrase")), Map.of()))
                            .orElseThrow()
                            .publicKey());
            Path other = net().resolve("validator-" + (2 - i));
            assertThat(config.network().bootnodes())
                    .containsExactly("/dns4/validator-" + (2 - i) + "/tcp/30333/p2p/"
                            + PeerIds.of(NodeKeys.load(config(other), Map.of(), TestKeyCost.CHEAP)
                                    .keystore()
                                    .describe(KeyPurpose.NODE.id())
                                    .orElseThrow()
                                    .publicKey()));
        }
    }

    @Test
    void secretsAreReadableOnlyByTheirOwner() throws IOException {
        assertThat(run("--validators", "1").status()).isZero();
        Path machine = net().resolve("validator-1");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(machine)))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(machine.resolve("passphrase"))))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource({"ed25519, 100", "ed25519+ml-dsa-65, 650"})
    void theOutputNamesTheUplinkThatTheBlockLimitNeeds(String scheme, int megabits) {
        assertThat(run("--validators", "4", "--scheme", scheme).out())
                .contains("an uplink of about " + megabits + " Mbit/s");
    }

    @Test
    void hostsCanBeAddressesOrNames() {
        assertThat(run("--validators", "3", "--hosts", "192.0.2.1,2001:db8::1,node.example")
                        .status())
                .isZero();

        assertThat(config(net().resolve("validator-1")).network().bootnodes())
                .extracting(text -> Multiaddr.parse(text).host())
                .containsExactly("2001:db8::1", "node.example");
        assertThat(config(net().resolve("validator-2")).network().bootnodes().get(0))
                .startsWith("/ip4/192.0.2.1/tcp/30333/p2p/");
    }

    @Test
    void portsAreListedOrCountUpOnOneHost() {
        assertThat(run("--validators=2", "--hosts=127.0.0.1", "--ports=31000", "--prometheus-ports=7000,8000")
                        .status())
                .isZero();
        NodeConfig second = config(net().resolve("validator-2"));

        assertThat(second.network().listen()).isEqualTo(new InetSocketAddress("127.0.0.1", 31_001));
        assertThat(second.network().bootnodes().get(0)).startsWith("/ip4/127.0.0.1/tcp/31000/p2p/");
        assertThat(second.rpc().listen().getPort()).isEqualTo(9_945);
        assertThat(second.metrics().listen().getPort()).isEqualTo(8_000);
    }

    @Test
    void theComposeFileStartsAllValidators() throws IOException {
        assertThat(run("--validators", "3").status()).isZero();

        String compose = Files.readString(net().resolve("compose.yaml"));
        for (int i = 1; i <= 3; i++) {
            assertThat(compose)
                    .contains("  validator-" + i + ":\n", "\"./validator-" + i + ":/quorate\"")
                    .contains("127.0.0.1:" + (9_943 + i) + ":9944");
        }
    }

    @Test
    void theHealthCheckOfAContainerIsToldItsRpcPort() {
        assertThat(run("--validators", "1", "--rpc-ports", "32000").status()).isZero();

        assertThat(net().resolve("compose.yaml")).content().contains("QUORATE_RPC_PORT: \"32000\"", "9944:32000");
    }

    /** Its containers would be second nodes with the keys of those hosts, and would dial them. */
    @Test
    void aNetworkOnNamedHostsHasNoComposeFile() {
        assertThat(run("--validators", "1", "--hosts", "192.0.2.1").status()).isZero();

        assertThat(net().resolve("compose.yaml")).doesNotExist();
    }

    @Test
    void wrongOptionsAreReportedInOneLine() throws IOException {
        assertThat(run("--validators", "0").err()).isEqualTo("quorate: --validators: must be between 1 and 100\n");
        assertThat(run("--validators", "3", "--hosts", "a,b").err())
                .isEqualTo("quorate: --hosts lists 2 values for 3 validators: specify one, or one per validator\n");
        assertThat(run("--validators", "2", "--hosts", "a", "--ports", "9943").err())
                .isEqualTo("quorate: --rpc-ports: port 9944 is used twice on a: choose another\n");
        assertThat(run("--validators", "2", "--hosts", "a", "--ports", "65535").err())
                .isEqualTo("quorate: --ports: port 65536 is not between 1 and 65535\n");
        assertThat(run("--validators", "1", "--hosts", "a/b").err())
                .startsWith("quorate: --hosts: a/b is not a valid host");
        Files.createDirectory(net());
        CommandResult commandResult = run("--validators", "1");
        assertThat(commandResult.status()).isEqualTo(2);
        assertThat(commandResult.err()).contains("exists: choose a new directory");
    }

    @Test
    void theDurationOfAnEpochCanBeChosen() {
        Path file = directory.resolve("new.json");
        run("--validators", "1", "--epoch-duration", "7m");
        CommandResult.of("genesis", "new", "--development", "1", "--epoch-duration", "7m", "--out", file.toString());

        assertThat(GenesisFile.read(net().resolve("genesis.json")).epochDuration())
                .hasMinutes(7);
        assertThat(GenesisFile.read(file).epochDuration()).hasMinutes(7);
    }

    @ParameterizedTest
    @CsvSource({"4, 59s, 5s, 1m", "7, 119s, 5s, 2m", "10, 2m, 5s, 3m", "4, 1m, 1m, 2m"})
    void epochsThatByzantineValidatorsCanFillWithTheirOwnViewsAreRefused(
            String validators, String epoch, String interval, String least) {
        CommandResult result = run("--validators", validators, "--epoch-duration", epoch, "--block-interval", interval);

        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("an --epoch-duration of at least " + least, "add --force");
        assertThat(net()).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"4, 1m, false", "3, 1s, false", "4, 1s, true"})
    void epochsThatAreLongEnoughOrForcedAreAccepted(String validators, String epoch, boolean force) {
        CommandResult result = run("--validators", validators, "--epoch-duration", epoch, "--force=" + force);

        assertThat(result.status()).as(result.toString()).isZero();
        assertThat(result.err().contains("stop all writes")).isEqualTo(force);
    }
}
