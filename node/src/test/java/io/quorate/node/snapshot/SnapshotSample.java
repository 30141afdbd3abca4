package io.quorate.node.snapshot;

import io.quorate.api.application.Applications;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleSource;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.TreePages;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.config.Chains;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.memory.MemorySortedState;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The state of a short chain, and the offer that proves it. */
final class SnapshotSample {
    static final SignatureScheme SCHEME = SignatureSchemes.ed25519();

    /** A chain of a million blocks, of which only the newest is executed. */
    static final Height HEIGHT = new Height(1_000_000);

    private static final int VALUES = 200;

    /** The extremes of the state: the longest keys, with an empty value and with the longest value of a module. */
    static final List<StateEntry> EXTREMES = List.of(
            new StateEntry(StateKey.of("M".repeat(StateKey.MAX_BYTES)), new byte[0]),
            new StateEntry(StateKey.of("M".repeat(StateKey.MAX_BYTES - 1) + "N"), new byte[128 * 1024]));

    private final Genesis genesis;
    private final Commit first;
    private final MemoryState state = new MemoryState();
    private Hash stateRoot;
    private Offer offer;

    SnapshotSample() {
        this(Chains.load("local"));
    }

    SnapshotSample(Genesis genesis) {
        this(genesis, false);
    }

    /** @param secondEpoch whether the state is of epoch 2; then the test makes its own offers */
    SnapshotSample(Genesis genesis, boolean secondEpoch) {
        this.genesis = genesis;
        Chain ledger = Applications.modules().chain(genesis, SCHEME, SCHEME);
        first = GenesisBlock.of(genesis, ledger);
        state.apply(first.changes());
        List<byte[]> operations = Stream.iterate(0, number -> number + 1)
                .limit(VALUES)
                .map(number ->
                        KvCalls.put("alice/key" + number, Bytes.ofText("value")).encode())
                .toList();
        Transaction transaction = new Transaction.Draft(
                        genesis.chain(),
                        DevelopmentKeys.ALICE.operator().publicKey(),
                        new Transaction.Salt(0, 0),
                        genesis.time().plus(Duration.ofMinutes(1)),
                        operations)
                .signed(Signature.of(new byte[64]));
        BlockContext context = new BlockContext(
                HEIGHT, new Epoch(1), genesis.time(), genesis.validators(), new ValidatorIndex(0), secondEpoch);
        Execution execution = (Execution) ledger.execute(state, context, List.of(transaction));
        state.apply(execution.changes());
        stateRoot = execution.stateRoot();
        offer = offer(HEIGHT);
    }

    /** The offer of a certified block, after which the state is the same. */
    Offer offer(Height height) {
        BlockHeader header = header(height, genesis.time());
        return new Offer(List.of(finalized(header, 3)), Block.of(header, List.of()), genesis.validators());
    }

    Commit first() {
        return first;
    }

    SortedState state() {
        return new TreePages(new MemorySortedState(new TreeMap<>(state.entries())), state);
    }

    BlockHeader header(Height height, BlockTime time) {
        return header(height, time, new BlockId(genesis.validators().hash()));
    }

    BlockHeader header(Height height, BlockTime time, BlockId parent) {
        return header(new Epoch(1), height, time, parent, genesis.validators());
    }

    /** A block that all validators of a set have finalized, and that names the founders as the next ones. */
    Step finalizedBy(ValidatorSet set, Epoch epoch, Height height) {
        return finalized(header(epoch, height, genesis.time(), first.block().id(), set), set, set.size());
    }

    private BlockHeader header(Epoch epoch, Height height, BlockTime time, BlockId parent, ValidatorSet set) {
        return new BlockHeader(
                BlockHeader.VERSION,
                genesis.chain(),
                epoch,
                height,
                parent,
                new ValidatorIndex(0),
                time,
                0,
                0,
                0,
                MerkleTree.root(List.of()),
                MerkleTree.root(List.of()),
                stateRoot,
                set.hash(),
                genesis.validators().hash());
    }

    /** Finalizes a block by the first validators of the set. */
    Step finalized(BlockHeader header, int count) {
        return finalized(header, genesis.validators(), count);
    }

    private Step finalized(BlockHeader header, ValidatorSet set, int count) {
        VoteSubject subject = VoteSubject.finalize(Round.of(header.epoch().number(), 7), View.ZERO, header.id());
        BitSet signers = new BitSet();
        signers.set(0, count);
        List<Signature> signatures = set.validators().stream()
                .limit(count)
                .map(validator -> sign(validator.key(), subject))
                .toList();
        return new Step(header, new Certificate(subject, Signers.of(set.size(), signers), signatures), set);
    }

    private Signature sign(PublicKey key, VoteSubject subject) {
        return Stream.of(DevelopmentKeys.values())
                .map(keys -> keys.consensus().signer())
                .filter(signer -> signer.publicKey().equals(key))
                .findFirst()
                .orElseThrow()
                .sign(SigningBytes.of(genesis.chain(), subject));
    }

    /** The pages of the tree, then the proven entries. */
    List<StateEntry> entries() {
        List<StateEntry> entries = new ArrayList<>(state().entries(new byte[] {0}, new byte[] {1}, Integer.MAX_VALUE));
        ChainSnapshots.forAll(state(), ChainSnapshots.PROVEN, entries::addAll);
        return entries;
    }

    /** A sample whose chain id no further application changes, so that recorded inputs stay valid. */
    static SnapshotSample withFirstModules() {
        Genesis local = Chains.load("local")
                .withModules(Applications.modules().specs().stream()
                        .filter(spec -> ModuleCatalogue.isReserved(spec.name()))
                        .toList());
        return new SnapshotSample(GenesisFormat.parse(GenesisFormat.write(local), "local"));
    }

    Genesis genesis() {
        return genesis;
    }

    Offer offer() {
        return offer;
    }

    /** The pages with leaves that have a neighbour, each of these leaves as a page below with the leaf's hash. */
    static List<StateEntry> disguised(List<StateEntry> entries) {
        return changed(entries, true);
    }

    /** The pages with leaves that have no neighbour, each of these leaves in the neighbour's slot. */
    static List<StateEntry> moved(List<StateEntry> entries) {
        return changed(entries, false);
    }

    /**
     * Changes the stored form of pages: the slots with leaves (bits), those with pages below (bits), then the slots.
     */
    private static List<StateEntry> changed(List<StateEntry> entries, boolean disguise) {
        List<StateEntry> changed = new ArrayList<>();
        for (StateEntry entry : entries) {
            if (entry.key().first() != 0) {
                continue;
            }
            ByteBuffer in = ByteBuffer.wrap(entry.value());
            int leaves = Short.toUnsignedInt(in.getShort());
            int branches = Short.toUnsignedInt(in.getShort());
            int newLeaves = leaves;
            int newBranches = branches;
            ByteArrayOutputStream slots = new ByteArrayOutputStream();
            for (int slot = 0; slot < 16; slot++) {
                boolean leaf = (leaves >> slot & 1) == 1;
                boolean neighbour = ((leaves | branches) >> (slot ^ 1) & 1) == 1;
                byte[] content = new byte[leaf ? 64 : (branches >> slot & 1) * 32];
                in.get(content);
                if (leaf && neighbour && disguise) {
                    newLeaves ^= 1 << slot;
                    newBranches ^= 1 << slot;
                    content = Sha256.hash(ByteBuffer.allocate(65)
                                    .put((byte) 0)
                                    .put(content)
                                    .array())
                            .toBytes();
                } else if (leaf && !neighbour && !disguise) {
                    newLeaves ^= 3 << (slot & ~1);
                }
                slots.writeBytes(content);
            }
            if (newLeaves != leaves) {
                byte[] rest = new byte[in.remaining()];
                in.get(rest);
                byte[] page = ByteBuffer.allocate(4 + slots.size() + rest.length)
                        .putShort((short) newLeaves)
                        .putShort((short) newBranches)
                        .put(slots.toByteArray())
                        .put(rest)
                        .array();
                changed.add(new StateEntry(entry.key(), page));
            }
        }
        return changed;
    }

    /** Adds {@link #EXTREMES} to the state. */
    SnapshotSample withExtremes() {
        return with(EXTREMES);
    }

    SnapshotSample with(List<StateEntry> entries) {
        Overlay overlay = new Overlay(state);
        entries.forEach(entry -> overlay.put(entry.key(), entry.value()));
        state.apply(StateChanges.of(state, overlay.changes()));
        stateRoot = state.root();
        offer = offer(HEIGHT);
        return this;
    }

    ChainSnapshots layout() {
        return new ChainSnapshots(
                genesis, ModuleSource.of(Applications.modules().all()));
    }
}
