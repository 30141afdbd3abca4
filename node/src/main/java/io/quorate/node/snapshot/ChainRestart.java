package io.quorate.node.snapshot;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.chain.snapshot.RestartState;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StagingStore.Beginning;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.snapshot.StagingDirectory;
import io.quorate.storage.snapshot.StoreRestorer;
import io.quorate.storage.state.StateView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;

/**
 * Restarts a chain from a snapshot with other validators: see chain-restart.md, More than a third is lost for good.
 * All work happens in a scratch directory, and one rename gives the result to a base path. So a
 * crash leaves the base path without a store or with a whole one. Makes one plan or one store. Not thread-safe.
 */
public final class ChainRestart implements AutoCloseable {
    /** An interrupted restart starts over, so no progress is recorded. */
    private static final byte[] NO_PROGRESS = {};

    private final Genesis old;
    private final ChainSnapshots oldLayout;
    private final Path scratch;
    private final BasePath oldBase;
    private final RocksBlockStore oldStore;

    private ChainRestart(LoadedChain chain, Path scratch, BasePath oldBase) {
        this.old = chain.genesis();
        this.oldLayout = chain.snapshots();
        this.scratch = scratch;
        this.oldBase = oldBase;
        this.oldStore = RocksBlockStore.open(oldBase, old.chain(), RocksLimits.SMALL);
    }

    /**
     * Verifies a snapshot file of the old chain.
     *
     * @param scratch an empty directory, which the caller deletes after closing the result
     * @throws IllegalArgumentException with the reason, if the file is damaged or proves nothing
     */
    public static ChainRestart from(Path snapshot, LoadedChain chain, SnapshotVerifier verifier, Path scratch)
            throws IOException {
        BasePath base = BasePath.open(scratch.resolve("old"));
        try {
            SnapshotFile.restore(snapshot, chain, verifier, base);
            return new ChainRestart(chain, scratch, base);
        } catch (IOException | RuntimeException e) {
            base.close();
            throw e;
        }
    }

    /** The block of the old chain whose state is inherited. */
    public BlockHeader last() {
        return oldStore.head().orElseThrow().block().header();
    }

    /** The validators of the old chain that are not jailed. One that is replacing its key has the new key. */
    public List<Genesis.Member> validators() {
        ChainQueries queries = new ChainQueries(oldStore.state());
        return oldStore.head().orElseThrow().epoch().set().validators().stream()
                .map(validator -> queries.validatorOf(validator.key()).orElseThrow())
                .filter(account -> !account.status().isJailed())
                .map(account -> new Genesis.Member(
                        members()
                                .ofAccount(account.account())
                                .map(Member::getName)
                                .orElse(account.name()),
                        account.keys().orElseThrow().forNextSet(),
                        account.account(),
                        account.stake()))
                .toList();
    }

    /** The members of the old chain. */
    public Members members() {
        return new Members(oldStore.state());
    }

    /** The parameters in force on the old chain. */
    public Parameters parameters() {
        return new Configuration(old, oldStore.state()).parameters();
    }

    /**
     * The new genesis file. It depends only on the old genesis, the last block, the parameters and the validators, in
     * any order.
     *
     * @throws OperatorException if no genesis may have these validators
     */
    public byte[] plan(List<Genesis.Member> validators, Parameters parameters) {
        List<Genesis.Member> sorted = validators.stream()
                .map(this::withFirstAccount)
                .sorted(Comparator.comparing(Genesis.Member::name))
                .toList();
        Genesis draft = GenesisFile.parse(
                GenesisFile.write(successor(old.chain(), sorted, parameters, Hash.ZERO)), "the new genesis");
        try (BasePath base = BasePath.open(scratch.resolve("new"));
                StoreRestorer restorer = new StagingDirectory(base, draft.chain()).open()) {
            inherit(draft, restorer);
            return GenesisFile.write(successor(draft.chain(), sorted, parameters, restorer.buildTree()));
        }
    }

    /** A member's account stays its first owner key, whichever its member file has. */
    private Genesis.Member withFirstAccount(Genesis.Member validator) {
        return members()
                .find(validator.name())
                .filter(member -> validator.file().isPresent())
                .map(member -> new Genesis.Member(
                        validator.name(),
                        validator.consensusKey(),
                        Members.key(member.getAccount()),
                        validator.stake(),
                        validator.file()))
                .orElse(validator);
    }

    /**
     * Checks that a genesis follows from the old chain, and makes its first state the store of a base path.
     *
     * @param chain the new chain
     * @param parameters those that the operator expects it to have
     * @param target has no store, and is on the file system of the scratch directory
     * @throws OperatorException if the genesis does not follow
     */
    public void apply(LoadedChain chain, Parameters parameters, BasePath target) throws IOException {
        Genesis genesis = chain.genesis();
        Genesis.Restart restart = genesis.restart().orElseThrow();
        if (!restart.block().equals(last().id())) {
            throw OperatorException.failure("the new genesis follows block " + restart.height() + " (" + restart.block()
                    + "), and the snapshot is of block " + last().height() + " (" + last().id()
                    + "): plan and apply with the highest snapshot that anybody has");
        }
        try (BasePath base = BasePath.open(scratch.resolve("new"));
                StoreRestorer restorer = new StagingDirectory(base, genesis.chain()).open()) {
            inherit(genesis, restorer);
            inheritRecords(chain.snapshots(), restorer);
            chain.snapshots().derive(restorer, NO_PROGRESS);
            if (!genesis.equals(successor(genesis.chain(), genesis.members(), parameters, restorer.buildTree()))) {
                throw OperatorException.failure(
                        "the new genesis does not match the state or the rules of the old chain: "
                                + (genesis.parameters().equals(parameters)
                                        ? "do not use it, and create it yourself with quorate restart plan"
                                        : "it has other parameters (see quorate genesis show); if you agreed to them, pass the same options as to quorate restart plan"));
            }

            BlockStore.Commit first = chain.genesisBlock();
            restorer.seal(new Beginning(first, first.block(), first.next().orElseThrow(), List.of()));
            target.create();
            StagingDirectory staging = new StagingDirectory(target, genesis.chain());
            staging.discard();
            Files.move(
                    base.root().resolve(BasePath.STAGING),
                    target.root().resolve(BasePath.STAGING),
                    StandardCopyOption.ATOMIC_MOVE);
            staging.install();
        }
    }

    private Genesis successor(ChainId chain, List<Genesis.Member> members, Parameters parameters, Hash root) {
        BlockHeader last = last();
        Configuration inForce = new Configuration(old, oldStore.state());
        if (inForce.protocolVersion() > Configuration.PROTOCOL_VERSION) {
            throw OperatorException.failure("the old chain has protocol version " + inForce.protocolVersion()
                    + ": restart it with a release of Quorate that has this version");
        }
        return old.withModules(inForce.modules())
                .restarted(
                        chain,
                        last.time(),
                        members,
                        parameters,
                        new Genesis.Restart(old.chain(), last.height(), last.id(), root));
    }

    /** Writes the proven entries of the new state. */
    private void inherit(Genesis genesis, StoreRestorer restorer) {
        try (StateView view = oldStore.snapshot()) {
            ChainSnapshots.forAll(
                    view,
                    ChainSnapshots.PROVEN,
                    batch -> restorer.put(RestartState.inherit(restorer.state(), batch), NO_PROGRESS));
        }
        restorer.put(
                OperatorException.check(
                        "the new genesis: ", () -> RestartState.seatValidators(restorer.state(), genesis)),
                NO_PROGRESS);
    }

    private void inheritRecords(ChainSnapshots layout, StoreRestorer restorer) {
        try (StateView view = oldStore.snapshot()) {
            ChainSnapshots.forAll(oldLayout.carried(view, view), ChainSnapshots.RECORDS, excerpts -> {
                Overlay records = new Overlay(restorer.state());
                layout.restore(records, excerpts);
                restorer.put(new StateChanges(records.changes()), NO_PROGRESS);
            });
        }
    }

    @Override
    public void close() {
        oldStore.close();
        oldBase.close();
    }
}
