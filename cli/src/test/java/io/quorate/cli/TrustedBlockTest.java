package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * verifying.md, The trusted block. Alice founded the chain alone, and holds a quarter of the power from block 2 on.
 * Then she runs a node from genesis again, and makes a longer history.
 */
class TrustedBlockTest {
    private static final Genesis GENESIS = Chains.load("dev");
    private static final ValidatorSet FOUNDER = GENESIS.validators();
    private static final ValidatorSet FOUR = Chains.load("local4").validators();
    private static final String APPLY = "restart apply --old-chain dev --in @fork --chain @fork.json --base-path @new";

    @TempDir
    private static Path directory = Path.of("");

    private static String honest = "";
    private static final List<TrustedBlock> FORK = new ArrayList<>();

    @BeforeAll
    static void makeBothHistories() throws Exception {
        try (History history = new History("honest")) {
            honest = history.joined.toString();
        }
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("dev").prepare()) {
            Node node = cluster.start(
                            "alice",
                            Map.of("base-path", directory.resolve("alice").toString(), "halt-height", "4"))
                    .node();
            node.halted().get(2, TimeUnit.MINUTES);
            for (int height = 0; height <= 4; height++) {
                FORK.add(
                        TrustedBlock.of(node.blocks().header(new Height(height)).orElseThrow()));
            }
        }
        run(0, "snapshot export --base-path @alice --chain dev --out @fork");
        assertThat(run(0, "restart plan --old-chain dev --in @fork --keep alice --out @fork.json"))
                .contains("from genesis only", "--trusted")
                .doesNotContain("proven");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                APPLY,
                "restart plan --old-chain dev --in @fork --keep alice --out @none.json",
                "snapshot verify --chain dev --in @fork",
                "snapshot import --chain dev --in @fork --base-path @new"
            })
    void snapshotForgedByFormerValidatorsIsRefusedGivenALaterTrustedBlock(String command) {
        for (String trust : List.of(" --old-base-path @honest", " --trusted " + honest)) {
            assertThat(run(1, command + trust))
                    .contains("no certificates lead from the trusted block 2", "export --trusted " + honest);
        }
        assertThat(directory.resolve("new/db")).doesNotExist();
    }

    @Test
    void aSnapshotVerifiesFromItsOwnBlockOrTheOneThatItWasExportedFor() {
        String verify = "snapshot verify --chain dev --in @linked --trusted ";
        run(0, "snapshot export --base-path @alice --chain dev --out @linked --trusted " + FORK.get(1));

        assertThat(run(0, verify + FORK.get(1)))
                .contains("from the trusted block 1")
                .doesNotContain("note");
        assertThat(run(0, verify + FORK.get(4))).contains("from the trusted block 4");
        assertThat(run(0, verify + FORK.get(1) + " --old-base-path @alice")).contains("from the trusted block 4");
        assertThat(run(1, verify + FORK.get(1) + " --old-base-path @honest")).contains("not the trusted block");
        assertThat(run(1, verify + "4:" + FORK.get(1).id())).contains("is not the trusted block");
        assertThat(run(1, verify + "5:" + FORK.get(1).id())).contains("would undo");
    }

    @Test
    void localBlockOlderThanTheEvidenceWindowIsNotTrustedAcrossAChangeOfValidators() {
        try (History history = new History("later")) {
            history.add(2, FOUR, FOUNDER);
        }
        run(0, "snapshot export --base-path @later --chain dev --out @late");

        assertThat(run(1, "snapshot verify --chain dev --in @late --old-base-path @honest"))
                .contains("older than the evidence window", "--trusted");
    }

    @Test
    void aDiskMustHoldTheTrustedBlockAndFollowFromIt() {
        try (History grafted = new History("grafted");
                History handedBack = new History("handed-back")) {
            grafted.add(1, FOUNDER, FOUNDER);
            handedBack.add(2, FOUR, FOUNDER);
            handedBack.add(3, FOUNDER, FOUNDER);
        }
        String verify = "verify --chain dev --trusted " + honest + " --base-path @";

        assertThat(run(1, verify + "alice")).contains("not the trusted block");
        assertThat(run(0, "verify --chain dev --base-path @grafted")).contains("from genesis only");
        assertThat(run(1, verify + "grafted")).contains("no certificates lead");
        assertThat(run(0, verify + "handed-back")).contains("from the trusted block 2");
    }

    @Test
    void forensicsNamesTheHistoryThatContradictsTheTrustedBlock() {
        assertThat(run(1, "forensics --chain dev @honest @alice --trusted " + honest))
                .contains("alice has a different block")
                .doesNotContain("honest holds another");
        assertThat(run(1, "forensics --chain dev @alice --trusted " + honest)).contains("none of these nodes");
    }

    @Test
    void forensicsTakesNoValidatorSetFromAFork() {
        ValidatorSet three = Chains.load("local").validators();
        Round round = Round.of(2, 9);
        for (ValidatorSet set : List.of(three, FOUR)) {
            try (History history = new History("of" + set.size(), set)) {
                history.store.archive(
                        List.of(
                                signed(VoteSubject.nullify(round), set),
                                signed(VoteSubject.finalize(round, View.ZERO, history.joined.id()), set)),
                        List.of());
            }
        }
        String forensics = "forensics --chain dev @of3 @of4";

        assertThat(run(1, forensics + " --trusted " + honest))
                .contains("power 100 of 400")
                .doesNotContain("of 300");
        assertThat(run(1, forensics)).contains("power 100 of 300", "from genesis only");
    }

    @Test
    void trustedOptionIsNeverSilentlyIgnored() {
        assertThat(run(2, "kv put key value --trusted " + honest)).contains("require --key-file");
    }

    /** A store of empty blocks, in which the founder has handed over to another set with block 1. */
    private static final class History implements AutoCloseable {
        private final BasePath base;
        private final RocksBlockStore store;
        private final TrustedBlock joined;

        History(String name) {
            this(name, FOUR);
        }

        History(String name, ValidatorSet second) {
            base = BasePath.open(directory.resolve(name));
            store = RocksBlockStore.open(base, GENESIS.chain(), RocksLimits.SMALL);
            store.commit(GenesisBlock.of(
                    GENESIS,
                    Applications.modules().chain(GENESIS, SignatureSchemes.ed25519(), SignatureSchemes.ed25519())));
            add(1, FOUNDER, second);
            add(2, second, second);
            joined = TrustedBlock.of(head());
        }

        private BlockHeader head() {
            return store.head().orElseThrow().block().header();
        }

        void add(long epoch, ValidatorSet set, ValidatorSet next) {
            BlockHeader parent = head();
            Hash empty = MerkleTree.root(List.of());
            BlockHeader header = new BlockHeader(
                    BlockHeader.VERSION,
                    GENESIS.chain(),
                    new Epoch(epoch),
                    parent.height().next(),
                    parent.id(),
                    new ValidatorIndex(0),
                    parent.time().plus(Duration.ofDays(2)),
                    0,
                    0,
                    0,
                    empty,
                    empty,
                    parent.stateRoot(),
                    set.hash(),
                    next.hash());
            Certificate finalization = signed(
                    VoteSubject.finalize(Round.of(epoch, header.height().number()), View.ZERO, header.id()), set);
            Optional<EpochStart> start = set.equals(next)
                    ? Optional.empty()
                    : Optional.of(new EpochStart(
                            header.epoch().next(),
                            header.id(),
                            header.height(),
                            header.time(),
                            header.stateRoot(),
                            next));
            store.commit(new Commit(
                    Block.of(header, List.of()),
                    List.of(),
                    StateChanges.NONE,
                    List.of(),
                    Optional.of(finalization),
                    start,
                    List.of()));
        }

        @Override
        public void close() {
            store.sync();
            store.close();
            base.close();
        }
    }

    private static Certificate signed(VoteSubject subject, ValidatorSet set) {
        BitSet all = new BitSet();
        all.set(0, set.size());
        List<Signature> signatures = set.validators().stream()
                .flatMap(validator -> Stream.of(DevelopmentKeys.values())
                        .map(keys -> keys.consensus().signer())
                        .filter(signer -> signer.publicKey().equals(validator.key())))
                .map(signer -> signer.sign(SigningBytes.of(GENESIS.chain(), subject)))
                .toList();
        return new Certificate(subject, Signers.of(set.size(), all), signatures);
    }

    /** Runs a command line, in which an at sign begins the name of a file, and returns all that it printed. */
    private static String run(int status, String line) {
        CommandResult result = CommandResult.of(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("@", directory + "/"))
                .toArray(String[]::new));
        assertThat(result.status()).as("%s: %s", line, result).isEqualTo(status);
        return result.out() + result.err();
    }
}
