package io.quorate.cli.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.api.genesis.MemberFileFormat;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.SetParameters;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.store.TableReader;
import io.quorate.cli.genesis.NodeKeySet;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.StoredValue;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.GenesisFile;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Transaction;
import io.quorate.storage.BasePath;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** chain-restart.md, More than a third is lost for good: alice's chain is restarted with bob as its only validator. */
@Tag("full")
class RestartCommandTest extends RestartedChains {
    private static final String BOB = " --member @bob.json";
    private static final String EVE = " --member @eve.json";

    @BeforeAll
    static void runTheOldChainAndPlanTheNewOne() throws Exception {
        writeMemberFile("bob", DevelopmentKeys.BOB);
        writeMemberFile("eve", DevelopmentKeys.EVE);
        succeed("genesis new --development 1 --block-interval 50ms --out @old.json");
        for (String snapshot : List.of("early", "last")) {
            try (ClusterNode node = start("alice", "old.json", "old")) {
                put(node, "alice", snapshot);
                // Together, these are more than is copied at a time.
                put(
                        node,
                        "alice",
                        IntStream.range(0, 20)
                                .mapToObj(number -> snapshot + number)
                                .toArray(String[]::new));
            }
            succeed("snapshot export --base-path @old --chain @old.json --out @" + snapshot);
            assertThat(succeed("restart plan --old-chain @old.json --in @" + snapshot + BOB + " --out @" + snapshot
                            + ".json"))
                    .containsPattern("new +bob")
                    .containsPattern("removed +alice");
        }
    }

    @Test
    void theNewChainHasTheOldValuesAndRefusesOldTransactions() throws Exception {
        assertThatThrownBy(() -> start("bob", "last.json", "new")).hasMessageContaining("run quorate restart apply");
        // what an interrupted attempt leaves
        Files.writeString(
                Files.createDirectories(directory.resolve("new/restarting/old/db"))
                        .resolve("CURRENT"),
                "cut");
        String apply =
                "restart apply --old-chain @old.json --in @last --chain @last.json --base-path @new --old-base-path @old";
        succeed(apply);
        assertThat(directory.resolve("new/restarting")).doesNotExist();
        succeed("verify --base-path @new --chain @last.json");

        try (ClusterNode node = start("bob", "last.json", "new")) {
            put(node, "bob", "after");
            TableReader state = new TableReader(node.node().blocks().state());
            assertThat(List.of("alice/early", "alice/last9", "bob/after"))
                    .allMatch(key -> StoredValue.find(state, key).isPresent());
            ChainId old = GenesisFile.read(directory.resolve("old.json")).chain();
            Transaction pending = new TransactionBuilder(
                            old, new BlockTime(System.currentTimeMillis()).plus(Duration.ofMinutes(5)))
                    .sign(DevelopmentKeys.BOB.operator().signer());
            assertThat(node.node().submit(pending).get())
                    .hasValueSatisfying(refusal -> assertThat(refusal.code()).isEqualTo("WRONG_CHAIN"));
        }
        succeed("verify --base-path @new --chain @last.json");
        assertThat(fail(apply)).contains("already contains blocks");

        String[] tables = directory.resolve("new/db").toFile().list();
        succeed("snapshot export --base-path @new --chain @last.json --out @second");
        assertThat(directory.resolve("new/db").toFile().list())
                .as("an export only reads")
                .containsExactlyInAnyOrder(tables);
        succeed("restart plan --old-chain @last.json --in @second --keep bob --out @second.json");
        succeed("restart apply --old-chain @last.json --in @second --chain @second.json --base-path @newer");
    }

    @Test
    void thePlanDoesNotDependOnTheOrderOfTheValidators() {
        String plan = "restart plan --old-chain @old.json --in @last --keep alice";
        succeed(plan + BOB + EVE + " --out @one.json");
        succeed(plan + EVE + BOB + " --out @other.json");

        assertThat(directory.resolve("one.json")).hasSameBinaryContentAs(directory.resolve("other.json"));
        assertThat(fail(plan + ",nobody --out @none.json")).contains("unknown or jailed validator");
    }

    @Test
    void aBasePathWithTheOldChainsJournalIsRefused() {
        try (BasePath base = BasePath.open(directory.resolve("reused"))) {
            FileSigningJournal.open(
                            base,
                            GenesisFile.read(directory.resolve("old.json")).chain(),
                            JournalLimits.DEFAULT)
                    .close();
        }

        assertThat(fail("restart apply --old-chain @old.json --in @last --chain @last.json --base-path @reused"))
                .contains("the signing journal", "choose another --base-path");
    }

    @Test
    void restartIsRefusedIfTheLocalNodeHasALaterBlock() {
        String apply = "restart apply --old-chain @old.json --chain @early.json --base-path @refused";

        assertThat(fail(apply + " --in @early --old-base-path @old")).contains("would undo");
        assertThat(fail(apply + " --in @last")).contains("the highest snapshot");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stateRoot", "stake", "maxBlockTransactions", "height"})
    void aChangedGenesisIsRefused(String field) throws IOException {
        String forged = Pattern.compile("(\"" + field + "\" : \"?)(.)")
                .matcher(Files.readString(directory.resolve("last.json")))
                .replaceFirst(found -> found.group(1) + (found.group(2).equals("1") ? "2" : "1"));
        Files.writeString(directory.resolve(field + ".json"), forged);

        assertThat(fail("restart apply --old-chain @old.json --in @last --chain @" + field + ".json --base-path @"
                        + field))
                .contains("does not match the state or the rules");
        assertThat(directory.resolve(field).resolve("db")).doesNotExist();
    }

    @Test
    void aSnapshotOfAnotherChainIsRefused() {
        assertThat(fail("restart plan --old-chain dev --in @last --keep alice --out @none.json"))
                .contains("was rejected");
    }

    @Test
    void aMemberFileUnderAnOldNameReplacesTheOwnerKeyAndKeepsTheAccount() throws Exception {
        writeMemberFile("alice", DevelopmentKeys.FERDIE);
        PublicKey first = DevelopmentKeys.ALICE.owner().publicKey();
        PublicKey owner = DevelopmentKeys.FERDIE.key(KeyPurpose.OWNER).publicKey();
        String source = " --old-chain @old.json --in @last";

        assertThat(succeed("restart plan" + source + " --member @alice.json --out @rekeyed.json"))
                .containsPattern("changed +alice")
                .contains(owner + " replaces " + first);
        succeed("restart apply" + source + " --chain @rekeyed.json --base-path @rekeyed");
        try (ClusterNode node = start("ferdie", "rekeyed.json", "rekeyed")) {
            put(node, "alice", "after");
            Members members = new Members(node.node().blocks().state());

            assertThat(members.ofAccount(first).orElseThrow().getOwner()).isEqualTo(Members.bytes(owner));
            assertThat(members.sender(first)).isInstanceOf(Sender.Revoked.class);
            assertThat(members.sender(DevelopmentKeys.FERDIE.operator().publicKey())
                            .has(Role.OPERATOR))
                    .isTrue();
        }
    }

    @Test
    void parametersAreReplacedOnlyByThoseWhoPassThem() {
        String source = " --old-chain @old.json --in @last";
        String apply = "restart apply" + source + " --chain @slower.json --base-path @slower";
        succeed("restart plan" + source + " --keep alice --epoch-duration 7m --out @slower.json");

        assertThat(fail(apply)).contains("it has other parameters");
        assertThat(succeed(apply + " --epoch-duration 7m")).contains("block interval 50ms, epoch 7m");
    }

    @Test
    void aProductionChainIsRestartedWithEpochsThatAreTooShortOnlyByForce() throws Exception {
        InProcessCluster.in(directory.resolve("four"))
                .validators("a", "b", "c", "d")
                .production()
                .start()
                .close();
        succeed("snapshot export --base-path @four/nodes/a --chain @four/genesis.json --out @four.snapshot");
        String options = " --old-chain @four/genesis.json --in @four.snapshot --epoch-duration 30s";
        String plan = "restart plan" + options + " --keep a,b,c,d --out @short.json";
        String apply = "restart apply" + options + " --chain @short.json --base-path @short";

        assertThat(fail(plan)).contains("an --epoch-duration of at least 1m", "add --force");
        assertThat(directory.resolve("short.json")).doesNotExist();
        succeed(plan + " --force");
        assertThat(fail(apply)).contains("an --epoch-duration of at least 1m", "add --force");
        assertThat(directory.resolve("short")).doesNotExist();
        succeed(apply + " --force");
    }

    @Test
    void theParametersAndModulesInForceAreInTheNewGenesis() throws Exception {
        succeed("genesis new --development 1 --block-interval 50ms --epoch-duration 1s --out @governed.json");
        ByteString settings = KvProto.Settings.newBuilder()
                .setMaxKeys(7)
                .setMaxBytes(1 << 20)
                .build()
                .toByteString();
        try (ClusterNode node = start("alice", "governed.json", "governed")) {
            BlockTime expiry = new BlockTime(System.currentTimeMillis()).plus(Duration.ofMinutes(5));
            OwnerAction.Builder approval = OwnerAction.newBuilder();
            SetParameters.Builder change = approval.getApproveBuilder()
                    .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                    .setExpiry(expiry.millis())
                    .addActionsBuilder()
                    .getSetParametersBuilder();
            change.getParametersBuilder().setBlockIntervalMillis(70);
            change.addSettingsBuilder().setModule("kv").setSettings(settings);
            Signer alice = DevelopmentKeys.ALICE.owner().signer();
            ChainId chain = node.node().genesis().chain();
            Transaction request = new TransactionBuilder(chain, expiry)
                    .add(OwnerRequests.operation(OwnerRequests.sign(
                            OwnerRequests.of(chain, "alice", 1, expiry, List.of(approval.build())), alice)))
                    .sign(alice);
            node.submit(request).get(2, TimeUnit.MINUTES);
            // Each write waits for a block, until the epoch has ended.
            while (new Configuration(node.node().genesis(), node.node().blocks().state())
                    .pending()
                    .hasParameters()) {
                put(node, "alice", "waiting");
            }
        }
        String source = " --old-chain @governed.json --in @governed.snapshot";
        succeed("snapshot export --base-path @governed --chain @governed.json --out @governed.snapshot");
        succeed("restart plan" + source + " --keep alice --out @successor.json");
        succeed("restart apply" + source + " --chain @successor.json --base-path @successor");

        Genesis successor = GenesisFile.read(directory.resolve("successor.json"));
        assertThat(successor.blockInterval()).hasMillis(70);
        assertThat(KvProto.Settings.parseFrom(successor.modules().get(0).settings())
                        .getMaxKeys())
                .isEqualTo(7);
    }

    private static void writeMemberFile(String name, DevelopmentKeys keys) throws IOException {
        Files.write(
                directory.resolve(name + ".json"),
                MemberFileFormat.write(new NodeKeySet(keys.operator(), keys.node(), Optional.of(keys.consensus()))
                        .memberFile(name, keys.key(KeyPurpose.OWNER), List.of())));
    }
}
