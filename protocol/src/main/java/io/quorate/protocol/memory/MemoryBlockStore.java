package io.quorate.protocol.memory;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StagingStore.Beginning;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A block store in memory. A crash of the process keeps every commit; a power loss keeps the synced commits
 * and some prefix of the others.
 */
public final class MemoryBlockStore implements BlockStore {
    private final MemoryDisk disk;
    private final List<Commit> commits = new ArrayList<>();
    private final Map<BlockId, Height> ids = new LinkedHashMap<>();
    private final TreeMap<Epoch, EpochStart> epochs = new TreeMap<>();
    /** A {@link #copy} lacks them. */
    private final TreeMap<Epoch, Step> epochProofs = new TreeMap<>();

    private final MemoryState state = new MemoryState();
    private final Map<TransactionId, Location> locations = new LinkedHashMap<>();
    /** What undoes the state changes of each commit since the last sync, oldest commit first. */
    private final Deque<Runnable> undo = new ArrayDeque<>();

    /** The certificates that were archived since the last sync. */
    private final List<Certificate> archived = new ArrayList<>();

    /** The archived blocks. A {@link #copy} lacks them: no simulation has that many blocks that are not final. */
    private final Map<BlockId, Block> unfinalized = new LinkedHashMap<>();

    private final List<Block> unsyncedUnfinalized = new ArrayList<>();
    /** Present if the store began with a snapshot. Then the first commit is of its block, and has its whole state. */
    private Optional<Beginning> beginning = Optional.empty();
    /** Pruned commits are only hidden, since they are also the log of the state. */
    private Height oldest = Height.ZERO;

    private Consumer<Commit> listener = commit -> {};
    private Consumer<Commit> writeListener = commit -> {};

    /** An empty store on a disk of its own. */
    public MemoryBlockStore() {
        this(new MemoryDisk());
    }

    /** An empty store. */
    public MemoryBlockStore(MemoryDisk disk) {
        this.disk = disk;
    }

    /** Number of commits since the last sync. */
    public int unsynced() {
        return undo.size();
    }

    /** Simulates a power loss that drops every commit since the last sync. */
    public void losePower() {
        losePower(undo.size());
    }

    /** Simulates a power loss that drops the last {@code lost} of the commits that were not synced. */
    public void losePower(int lost) {
        for (int i = 0; i < lost; i++) {
            revert(commits.removeLast(), undo.removeLast());
        }
        archived.clear();
        unsyncedUnfinalized.clear();
        undo.clear();
    }

    /** The synced commits: those that survive every power loss. */
    public List<Commit> copy() {
        return List.copyOf(commits.subList(0, commits.size() - undo.size()));
    }

    /** Replaces the content of the disk, as when an older copy of it is restored. */
    public void restore(List<Commit> copy) {
        restore(Optional.empty(), copy);
    }

    /** The snapshot that the store began with, if any. It belongs to a {@link #copy}. */
    public Optional<Beginning> beginning() {
        return beginning;
    }

    /** Replaces the content of the disk by a store that may have begun with a snapshot. */
    public void restore(Optional<Beginning> snapshot, List<Commit> copy) {
        beginning = snapshot;
        oldest = new Height(firstHeight());
        commits.clear();
        unfinalized.clear();
        unsyncedUnfinalized.clear();
        archived.clear();
        ids.clear();
        epochs.clear();
        epochProofs.clear();
        state.clear();
        locations.clear();
        snapshot.stream()
                .flatMap(first -> Stream.of(first.genesis().next().orElseThrow(), first.epoch()))
                .forEach(start -> epochs.put(start.epoch(), start));
        copy.forEach(this::write);
        undo.clear();
    }

    private long firstHeight() {
        return beginning.isPresent() ? beginning.get().head().height().number() : 0;
    }

    /** Removes the blocks below a synced height, except genesis and the last of each epoch. */
    public void prune(Height below) {
        disk.write(() -> oldest = below);
    }

    @Override
    public Height oldest() {
        return oldest;
    }

    @Override
    public List<Step> origin() {
        return beginning.map(Beginning::origin).orElse(List.of());
    }

    /** A copy of the state after the head. */
    public SortedState sortedState() {
        return new MemorySortedState(new TreeMap<>(state.entries()));
    }

    private void revert(Commit commit, Runnable undoState) {
        ids.remove(commit.block().id());
        epochProofs
                .values()
                .removeIf(proof -> proof.header().equals(commit.block().header()));
        commit.next().ifPresent(start -> epochs.remove(start.epoch()));
        commit.block().transactions().forEach(transaction -> locations.remove(transaction.id()));
        undoState.run();
    }

    /** Writes an entry of the state, or deletes it, without a block. */
    public void put(StateKey key, Optional<byte[]> value) {
        state.put(key, value);
    }

    @Override
    public Optional<Head> head() {
        return commits.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Head(commits.getLast().block(), epochs.lastEntry().getValue()));
    }

    /** The height of the head; 0 if the store is empty. */
    public Height height() {
        return new Height(firstHeight() + Math.max(0, commits.size() - 1));
    }

    /** The last synced commit. */
    public Optional<Commit> durable() {
        int count = commits.size() - undo.size();
        return count == 0 ? Optional.empty() : Optional.of(commits.get(count - 1));
    }

    /** Whether a block is committed and synced. */
    public boolean isDurable(BlockId id) {
        Height height = ids.get(id);
        return height != null && height.number() - firstHeight() < commits.size() - undo.size();
    }

    /** The subjects of the certificates that are stored and synced. */
    public Stream<VoteSubject> durableCertificates() {
        return copy().stream().flatMap(commit -> commit.held().stream()).map(Certificate::subject);
    }

    Optional<Commit> at(Height height) {
        long index = height.number() - firstHeight();
        return index >= 0 && index < commits.size() ? Optional.of(commits.get((int) index)) : Optional.empty();
    }

    private Optional<Commit> kept(Height height) {
        return at(height)
                .filter(commit -> !height.isBefore(oldest) || commit.next().isPresent())
                .or(() -> beginning.filter(any -> height.equals(Height.ZERO)).map(Beginning::genesis));
    }

    /** Of the block that a snapshot's epoch began with, only header and finalization are stored. */
    private Optional<Step> boundary(Height height) {
        return beginning
                .filter(first -> first.epoch().height().equals(height))
                .flatMap(first -> first.origin().stream()
                        .filter(step -> step.header().height().equals(height))
                        .findFirst());
    }

    @Override
    public Optional<BlockHeader> header(Height height) {
        return block(height).map(Block::header).or(() -> boundary(height).map(Step::header));
    }

    @Override
    public Optional<Block> block(Height height) {
        return kept(height).map(Commit::block);
    }

    @Override
    public Optional<Block> block(BlockId id) {
        return Optional.ofNullable(ids.get(id)).flatMap(this::block);
    }

    @Override
    public Optional<List<TransactionResult>> results(Height height) {
        return kept(height).map(Commit::results);
    }

    @Override
    public List<Application.Event> events(Height height) {
        return kept(height).map(Commit::events).orElse(List.of());
    }

    @Override
    public Optional<Certificate> finalization(Height height) {
        return kept(height)
                .flatMap(commit -> epochProof(commit.block().header().epoch())
                        .filter(proof -> proof.header().height().equals(height))
                        .map(Step::certificate)
                        .or(commit::finalization))
                .or(() -> boundary(height).map(Step::certificate));
    }

    @Override
    public Optional<Step> epochProof(Epoch epoch) {
        return Optional.ofNullable(epochProofs.get(epoch));
    }

    @Override
    public void putEpochProof(Step proof) {
        disk.write(() -> epochProofs.put(proof.header().epoch(), proof));
    }

    @Override
    public List<Certificate> certificates(Round from, int limit) {
        TreeSet<Certificate> found =
                new TreeSet<>(Comparator.comparing(Certificate::round).thenComparing(Certificate::kind));
        Stream.concat(commits.stream().flatMap(commit -> commit.held().stream()), archived.stream())
                .filter(certificate -> certificate.round().compareTo(from) >= 0)
                .forEach(found::add);
        return found.stream().limit(limit).toList();
    }

    @Override
    public Optional<Location> locate(TransactionId id) {
        return Optional.ofNullable(locations.get(id))
                .filter(location -> kept(location.height()).isPresent());
    }

    @Override
    public Optional<EpochStart> epoch(Epoch epoch) {
        return Optional.ofNullable(epochs.get(epoch));
    }

    @Override
    public MerkleState state() {
        return state;
    }

    @Override
    public StateSnapshot snapshot() {
        if (commits.isEmpty()) {
            throw new IllegalStateException("there is no state before genesis");
        }
        return state.snapshot(height());
    }

    /** One thread uses this store, so the reader needs no copy of the state. */
    @Override
    public <T> T read(Function<ReadableState, T> reader) {
        return reader.apply(state());
    }

    @Override
    public void commit(Commit commit) {
        disk.write(() -> {
            write(commit);
            writeListener.accept(commit);
        });
        listener.accept(commit);
    }

    /** Sets a listener that is called after each commit. */
    public void onCommit(Consumer<Commit> newListener) {
        listener = newListener;
    }

    /** Sets a listener that also sees a commit after which the node is killed at once. */
    public void onWrite(Consumer<Commit> newListener) {
        writeListener = newListener;
    }

    /** The keys of the state. */
    public Set<StateKey> keys() {
        return state.entries().keySet();
    }

    private void write(Commit commit) {
        Block block = commit.block();
        if (block.height().number() != firstHeight() + commits.size()
                || (!commits.isEmpty()
                        && !block.header()
                                .parent()
                                .equals(commits.getLast().block().id()))) {
            throw new IllegalStateException(block + " does not follow the head");
        }
        commits.add(commit);
        ids.put(block.id(), block.height());
        commit.next().ifPresent(start -> epochs.put(start.epoch(), start));
        for (int i = 0; i < block.transactions().size(); i++) {
            locations.put(block.transactions().get(i).id(), new Location(block.height(), i));
        }
        undo.addLast(state.applyReversibly(commit.changes()));
    }

    @Override
    public void archive(List<Certificate> certificates, List<Block> blocks) {
        disk.write(() -> {
            archived.addAll(certificates);
            unsyncedUnfinalized.addAll(blocks);
        });
    }

    @Override
    public void unfinal(Consumer<Block> reader) {
        Epoch current = epochs.lastKey();
        Stream.concat(unfinalized.values().stream(), unsyncedUnfinalized.stream())
                .filter(block -> block.header().epoch().equals(current))
                .sorted(Comparator.comparing(Block::height))
                .toList()
                .forEach(reader);
    }

    @Override
    public void sync() {
        if (!undo.isEmpty() || !archived.isEmpty() || !unsyncedUnfinalized.isEmpty()) {
            disk.write(this::flush);
        }
    }

    /** The archived certificates join those of the last commit, so that a {@link #copy} has them. */
    private void flush() {
        undo.clear();
        unsyncedUnfinalized.forEach(block -> unfinalized.put(block.id(), block));
        unsyncedUnfinalized.clear();
        Commit last = commits.removeLast();
        archived.addAll(0, last.held());
        commits.add(new Commit(
                last.block(),
                last.results(),
                last.changes(),
                last.events(),
                last.finalization(),
                last.next(),
                archived));
        archived.clear();
    }
}
