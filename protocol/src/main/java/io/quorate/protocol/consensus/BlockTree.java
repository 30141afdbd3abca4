package io.quorate.protocol.consensus;

import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Holds the blocks above the head, which is the last final block, and the results of executing them. They form a tree,
 * because several views may build on the same parent before one of them becomes final.
 *
 * <p>Any leader can create blocks, so the tree is limited: to {@link #MAX_UNCERTIFIED_BLOCKS} blocks without a
 * certificate, to the {@link BlockMemory} in all, and to a quarter of that for blocks without a {@link Reason}. When a
 * limit is exceeded, the tree first evicts the oldest block without a reason, and then the oldest that was only
 * proposed. It evicts the highest block last, because finality proceeds from below. An evicted block is fetched again
 * if it is needed. The headers of certified blocks do not count towards the limit.
 *
 * <p>The results take memory too. Leaders propose empty blocks while too much is not final: see {@link #isBacklogged}.
 * Above the memory limit, the results of other branches are dropped, and computed again if they are needed.
 *
 * <p>The cost of a call does not grow with the number of blocks that wait above a missing one.
 */
final class BlockTree {
    static final int MAX_UNCERTIFIED_BLOCKS = 1_024;

    /** The estimated memory of a header and its node in this tree. */
    static final long HEADER_BYTES = 1_024;

    private final Application application;
    private final MerkleState finalState;
    private final BlockMemory memory;
    private final Consumer<Block> journal;
    private final Map<BlockId, Node> nodes = new LinkedHashMap<>();
    private final TreeMap<Long, List<Node>> levels = new TreeMap<>();
    private final Map<Reason, KeptBlocks> byReason = new EnumMap<>(Reason.class);
    private final Map<BlockId, Claim> claims = new TreeMap<>();
    private final TreeMap<View, List<BlockId>> claimed = new TreeMap<>();
    /** The blocks that have a result. */
    private final Set<Node> executed = new LinkedHashSet<>();

    private Block head;
    private long lookups;
    /** The estimated memory of all execution results. */
    private long resultBytes;

    /** Creates an empty tree on a head. Each block that must be persisted is given to {@code journal} once. */
    BlockTree(
            Application application, MerkleState finalState, Block head, BlockMemory memory, Consumer<Block> journal) {
        this.memory = memory;
        this.application = application;
        this.finalState = finalState;
        this.journal = journal;
        this.head = head;
        for (Reason reason : Reason.values()) {
            byReason.put(reason, new KeptBlocks());
        }
    }

    /** The reasons to keep a block and its ancestors, from the weakest to the strongest. */
    enum Reason {
        /** No vote or certificate needs the block. */
        NONE,
        /**
         * This replica has voted for the block, or may still do so. If the block is certified, this replica may be the
         * only one that can serve it.
         */
        PROPOSED,
        /** The block has a certificate of a view that is not decided. */
        CERTIFIED
    }

    /** Why a block must be kept, and up to which view. The block itself may still be missing. */
    private record Claim(View until, Reason reason) {
        Claim and(Claim other) {
            return new Claim(
                    until.isAfter(other.until) ? until : other.until,
                    reason.compareTo(other.reason) > 0 ? reason : other.reason);
        }
    }

    private static final class Node {
        private final CheckedBlock checked;
        private final long footprint;
        private Reason reason = Reason.NONE;
        private boolean journaled;
        private Optional<Result> result = Optional.empty();
        /**
         * The nearest ancestor that is not known to be in the tree, which at first is the parent. It spares later calls
         * the walk through the same blocks.
         */
        private BlockId below;

        private long belowHeight;

        Node(CheckedBlock checked) {
            this.checked = checked;
            this.footprint = HEADER_BYTES
                    + checked.block().transactions().stream()
                            .mapToLong(Transaction::footprint)
                            .sum();
            this.below = parent();
            this.belowHeight = height() - 1;
        }

        Block block() {
            return checked.block();
        }

        BlockId parent() {
            return block().header().parent();
        }

        long resultFootprint() {
            return result.map(Result::footprint).orElse(0L);
        }

        long height() {
            return block().height().number();
        }
    }

    /** All blocks that are kept for the same reason, oldest first. */
    private static final class KeptBlocks {
        private final Map<BlockId, Node> nodes = new LinkedHashMap<>();
        private long bytes;

        void add(Node node) {
            nodes.put(node.block().id(), node);
            bytes += node.footprint;
        }

        void remove(Node node) {
            nodes.remove(node.block().id());
            bytes -= node.footprint;
        }

        Optional<Node> oldestExcept(Node one) {
            return nodes.values().stream().filter(node -> node != one).findFirst();
        }
    }

    /** The result of executing a block. */
    sealed interface Result {
        /** The block is valid. */
        record Valid(Execution execution, long footprint) implements Result {
            Valid(Execution execution) {
                this(execution, execution.footprint());
            }
        }

        /** The block or an ancestor breaks a rule. */
        record Invalid(Rejection rejection) implements Result {
            Invalid(BlockDefect defect, String message) {
                this(new Rejection(defect, message));
            }
        }

        /** An ancestor is missing. */
        record Missing(BlockId block) implements Result {}

        /** Returns the estimated memory use, in bytes. */
        default long footprint() {
            return 0;
        }
    }

    Block head() {
        return head;
    }

    /** Keeps a block until the view of a vote or certificate for it is decided. The block need not have arrived yet. */
    void keep(BlockId block, View view, Reason reason) {
        claims.merge(block, new Claim(view, reason), Claim::and);
        claimed.computeIfAbsent(view, v -> new ArrayList<>()).add(block);
        lookup(block).ifPresent(node -> raise(node, reason));
    }

    /** Releases the blocks that were kept only for views up to this one, which are now decided. */
    void decided(View view) {
        Map<View, List<BlockId>> over = claimed.headMap(view, true);
        over.values()
                .forEach(blocks -> blocks.forEach(block -> claims.computeIfPresent(
                        block, (id, claim) -> claim.until().isAfter(view) ? claim : null)));
        over.clear();
        releaseProposed();
    }

    /**
     * Lets proposed blocks be evicted once no undecided view claims them. A Byzantine leader can give its block any
     * height, so {@link #advance} might never reach it.
     */
    private void releaseProposed() {
        List<Node> proposed = scan(keptFor(Reason.PROPOSED).nodes.values());
        proposed.forEach(node -> move(node, Reason.NONE));
        proposed.forEach(this::raiseAsClaimed);
    }

    private void raiseAsClaimed(Node node) {
        Optional.ofNullable(claims.get(node.block().id())).ifPresent(claim -> raise(node, claim.reason()));
    }

    private void move(Node node, Reason reason) {
        keptFor(node.reason).remove(node);
        node.reason = reason;
        keptFor(reason).add(node);
    }

    /** Forgets all claims when an epoch begins, because its views are numbered from 1 again. */
    void beginEpoch() {
        claims.clear();
        claimed.clear();
        releaseProposed();
    }

    /** Adds a block. Returns false if it is known, not above the head, or there is no room. */
    boolean add(CheckedBlock checked) {
        Block block = checked.block();
        if (holds(block.id()) || !block.height().isAfter(head.height())) {
            return false;
        }
        Node node = new Node(checked);
        if (certifiedBytes() + node.footprint - HEADER_BYTES > memory.bytes()
                && levels.ceilingKey(node.height()) == null) {
            // The block would be journaled and then evicted at once, each time that somebody sends it.
            return false;
        }
        makeRoom(put(node, false), MAX_UNCERTIFIED_BLOCKS, memory.unreferenced());
        return nodes.containsKey(block.id());
    }

    /** Adds a block from the journal. Its certificate may be restored later, so only the memory limit applies. */
    void restore(Block block) {
        if (!holds(block.id()) && block.height().isAfter(head.height())) {
            makeRoom(put(new Node(CheckedBlock.good(block)), true), Integer.MAX_VALUE, memory.bytes());
        }
    }

    private Node put(Node node, boolean journaled) {
        node.journaled = journaled;
        BlockId id = node.block().id();
        nodes.put(id, node);
        levels.computeIfAbsent(node.height(), height -> new ArrayList<>()).add(node);
        keptFor(Reason.NONE).add(node);
        raiseAsClaimed(node);
        children(node).forEach(child -> raise(node, child.reason));
        return node;
    }

    private void drop(Node node) {
        nodes.remove(node.block().id());
        List<Node> level = level(node.height());
        level.remove(node);
        if (level.isEmpty()) {
            levels.remove(node.height());
        }
        keptFor(node.reason).remove(node);
        executed.remove(node);
        resultBytes -= node.resultFootprint();
    }

    private void keep(Node node, Optional<Result> result) {
        resultBytes -= node.resultFootprint();
        node.result = result;
        resultBytes += node.resultFootprint();
        if (result.isPresent()) {
            executed.add(node);
        } else {
            executed.remove(node);
        }
    }

    /**
     * Drops results while the memory is over its limit. The results of {@code inUse} and its ancestors stay, because
     * the caller needs them next.
     */
    private void boundResults(BlockId inUse) {
        if (bytes() + resultBytes > memory.bytes()) {
            Set<BlockId> branch = new TreeSet<>();
            for (Optional<Node> at = lookup(inUse);
                    at.isPresent();
                    at = lookup(at.get().parent())) {
                branch.add(at.get().block().id());
            }
            scan(executed).stream()
                    .filter(node -> !branch.contains(node.block().id()))
                    .forEach(node -> keep(node, Optional.empty()));
        }
    }

    /** Raises the reason to keep a block, and that of all its ancestors. */
    private void raise(Node node, Reason reason) {
        Optional<Node> at = Optional.of(node);
        while (at.isPresent() && at.get().reason.compareTo(reason) < 0) {
            move(at.get(), reason);
            if (reason == Reason.CERTIFIED) {
                journal(at.get());
            }
            at = lookup(at.get().parent());
        }
    }

    /** Persists a block, since this replica is about to vote for it. */
    void journal(BlockId block) {
        lookup(block).ifPresent(this::journal);
    }

    private void journal(Node node) {
        if (!node.journaled && node.checked.isGood()) {
            node.journaled = true;
            journal.accept(node.block());
        }
    }

    private KeptBlocks keptFor(Reason reason) {
        return Objects.requireNonNull(byReason.get(reason));
    }

    private List<Node> level(long height) {
        List<Node> level = levels.getOrDefault(height, List.of());
        lookups += level.size();
        return level;
    }

    private List<Node> children(Node node) {
        return level(node.height() + 1).stream()
                .filter(above -> above.parent().equals(node.block().id()))
                .toList();
    }

    private Optional<Node> lookup(BlockId id) {
        lookups++;
        return Optional.ofNullable(nodes.get(id));
    }

    /**
     * Returns a copy that the caller may iterate while it changes the tree. This counts as one lookup for each node.
     */
    private List<Node> scan(Collection<Node> some) {
        lookups += some.size();
        return List.copyOf(some);
    }

    /** Returns the number of node lookups so far. Tests use it to measure the work of a call. */
    long lookups() {
        return lookups;
    }

    private void makeRoom(Node added, int limit, long unreferencedLimit) {
        KeptBlocks unreferenced = keptFor(Reason.NONE);
        Optional<Node> oldest = unreferenced.oldestExcept(added);
        while (oldest.isPresent() && (unreferenced.bytes > unreferencedLimit || isOverLimit(limit))) {
            drop(oldest.get());
            oldest = unreferenced.oldestExcept(added);
        }
        oldest = keptFor(Reason.PROPOSED).oldestExcept(added);
        while (oldest.isPresent() && isOverLimit(limit)) {
            drop(oldest.get());
            oldest = keptFor(Reason.PROPOSED).oldestExcept(added);
        }
        while (bytes() > memory.bytes()) {
            drop(levels.lastEntry().getValue().getFirst());
        }
    }

    private boolean isOverLimit(int limit) {
        return keptFor(Reason.NONE).nodes.size()
                                + keptFor(Reason.PROPOSED).nodes.size()
                        > limit
                || bytes() > memory.bytes();
    }

    /**
     * Returns the memory of all blocks. The headers of certified blocks do not count, because finality would stop if a
     * long chain of empty blocks did not fit.
     */
    private long bytes() {
        return keptFor(Reason.NONE).bytes + keptFor(Reason.PROPOSED).bytes + certifiedBytes();
    }

    private long certifiedBytes() {
        KeptBlocks certified = keptFor(Reason.CERTIFIED);
        return certified.bytes - certified.nodes.size() * HEADER_BYTES;
    }

    /** Returns whether a block is held: the head, or one above it. */
    boolean holds(BlockId id) {
        return id.equals(head.id()) || nodes.containsKey(id);
    }

    /** Returns the head, or a block above it. */
    Optional<Block> get(BlockId id) {
        return id.equals(head.id())
                ? Optional.of(head)
                : Optional.ofNullable(nodes.get(id)).map(Node::block);
    }

    /** Returns a block above the head, with the result of its verification. */
    Optional<CheckedBlock> checked(BlockId id) {
        return Optional.ofNullable(nodes.get(id)).map(node -> node.checked);
    }

    /** Returns the blocks that are also in the journal, in order of arrival. */
    List<Block> journaled() {
        return scan(nodes.values()).stream()
                .filter(node -> node.journaled)
                .map(Node::block)
                .toList();
    }

    /** Returns the blocks from the head's child up to {@code to}, or else the nearest ancestor that is missing. */
    Path path(BlockId to) {
        Optional<Node> tip = lookup(to);
        if (tip.isPresent()) {
            skipHeldAncestors(tip.get());
            if (tip.get().belowHeight > head.height().number()) {
                return new Path(List.of(), Optional.of(tip.get().below));
            }
        }
        Deque<Block> path = new ArrayDeque<>();
        BlockId at = to;
        while (!at.equals(head.id())) {
            Optional<Node> node = lookup(at);
            if (node.isEmpty()) {
                BlockId missing = at;
                long height = path.isEmpty() ? 0 : path.getFirst().height().number() - 1;
                tip.ifPresent(top -> {
                    top.below = missing;
                    top.belowHeight = height;
                });
                return new Path(List.of(), Optional.of(at));
            }
            if (node.get().height() <= head.height().number() + 1
                    && !node.get().parent().equals(head.id())) {
                // The branch leaves the chain below the head, so it can never become final.
                return new Path(List.of(), Optional.empty());
            }
            path.addFirst(node.get().block());
            at = node.get().parent();
        }
        return new Path(new ArrayList<>(path), Optional.empty());
    }

    /** Moves {@code below} down past ancestors that arrived since the last call. */
    private void skipHeldAncestors(Node node) {
        Optional<Node> next = lookup(node.below);
        while (next.isPresent()) {
            node.below = next.get().below;
            node.belowHeight = next.get().belowHeight;
            next = lookup(node.below);
        }
    }

    /**
     * The blocks from the head's child up to a block. The list is empty if an ancestor is missing, which {@code
     * missing} then names, or if the block does not descend from the head.
     */
    record Path(List<Block> blocks, Optional<BlockId> missing) {}

    /** Returns the state after a block, which must be the head or have been executed. */
    MerkleState stateAfter(BlockId id) {
        List<StateChanges> newestFirst = new ArrayList<>();
        BlockId at = id;
        while (!at.equals(head.id())) {
            Node node = nodes.get(at);
            if (node == null || !(node.result.orElse(null) instanceof Result.Valid valid)) {
                throw new IllegalStateException("the state after " + id + " was asked for before it was executed");
            }
            newestFirst.add(valid.execution().changes());
            at = node.block().header().parent();
        }
        return StateChanges.stack(newestFirst, finalState);
    }

    /** Executes a block, and first those of its ancestors that were not executed yet. Results are cached. */
    Result execute(BlockId id, BlockRules rules) {
        if (id.equals(head.id())) {
            throw new IllegalStateException("the head was executed before");
        }
        Path path = path(id);
        if (path.blocks().isEmpty()) {
            return path.missing()
                    .<Result>map(Result.Missing::new)
                    .orElseGet(() ->
                            new Result.Invalid(BlockDefect.WRONG_PARENT, "it branches off below the finalized head"));
        }
        Block parent = head;
        Result result = new Result.Missing(id);
        for (Block block : path.blocks()) {
            Node node = nodes.get(block.id());
            if (node == null) {
                throw new IllegalStateException("block " + block + " is on the path but not in the tree");
            }
            Block below = parent;
            result = node.result.orElseGet(() -> run(node, below, rules));
            if (node.result.isEmpty()) {
                keep(node, Optional.of(result));
            }
            if (result instanceof Result.Invalid invalid) {
                return block.id().equals(id)
                        ? invalid
                        : new Result.Invalid(BlockDefect.INVALID_ANCESTOR, "its ancestor " + block + " is invalid");
            }
            parent = block;
        }
        boundResults(id);
        return result;
    }

    private Result run(Node node, Block parent, BlockRules rules) {
        CheckedBlock checked = node.checked;
        Block block = checked.block();
        Optional<Rejection> problem = rules.problem(parent.header(), block.header());
        if (problem.isPresent()) {
            return new Result.Invalid(problem.get());
        }
        if (checked.flaw().orElse(null) instanceof CheckedBlock.Flaw.OutOfRange flaw) {
            return new Result.Invalid(flaw.rejection());
        }
        if (!checked.isGood()) {
            return new Result.Invalid(
                    BlockDefect.INVALID_TRANSACTION_SIGNATURE,
                    "it contains a transaction whose signature is invalid for this chain");
        }
        Application.Outcome outcome =
                application.execute(stateAfter(parent.id()), rules.context(block.header()), block.transactions());
        if (outcome instanceof Application.Outcome.Invalid invalid) {
            // The execution may have failed at its very end.
            return new Result.Invalid(invalid.rejection());
        }
        Execution execution = (Execution) outcome;
        return rules.mismatch(block.header(), execution)
                .<Result>map(Result.Invalid::new)
                .orElseGet(() -> new Result.Valid(execution));
    }

    /** Adds a block that this replica built itself, with its result, so that it is not executed again. */
    void addExecuted(Block block, Execution execution) {
        Node node = lookup(block.id()).orElseGet(() -> put(new Node(CheckedBlock.good(block)), false));
        keep(node, Optional.of(new Result.Valid(execution)));
        boundResults(block.id());
    }

    /**
     * Returns whether this replica must have missed a finalization. Honest leaders propose only empty blocks once too
     * many are not final, so more blocks with transactions above the head prove that some of them are final elsewhere.
     * The replica should then wait for that finalization instead of executing them, because each block costs more, the
     * more of its ancestors are not final.
     */
    boolean lacksFinalization(BlockId tip) {
        int limit = ConsensusConfig.MAX_UNFINALIZED + 1;
        // The head is nearly always near, so the heights are compared before any path is walked.
        return lookup(tip)
                        .filter(node -> node.height() - head.height().number() > limit)
                        .isPresent()
                && path(tip).blocks().stream()
                                .filter(block -> !block.transactions().isEmpty())
                                .count()
                        > limit;
    }

    /** Returns the number of transactions in a block and in its ancestors above the head. */
    int transactionCountAbove(BlockId id) {
        return path(id).blocks().stream()
                .mapToInt(block -> block.transactions().size())
                .sum();
    }

    /** Returns the ids of all transactions in a block and in its ancestors above the head. */
    Set<TransactionId> transactionsAbove(BlockId id) {
        Set<TransactionId> ids = new LinkedHashSet<>();
        for (Node node = nodes.get(id);
                node != null;
                node = nodes.get(node.block().header().parent())) {
            node.block().transactions().forEach(transaction -> ids.add(transaction.id()));
        }
        return ids;
    }

    /**
     * Returns whether only an empty block may follow {@code tip}, because the blocks that are not final are too many or
     * too large. Blocks without a certificate do not count, since one leader can make any number of them.
     */
    boolean isBacklogged(Block tip) {
        return tip.height().number() - head.height().number() >= ConsensusConfig.MAX_UNFINALIZED
                || certifiedBytes() >= BlockMemory.BACKLOG
                || certifiedBytes() + resultBytes >= memory.bytes() / 2;
    }

    /** Asserts that a block may become the next head. The caller does so before it writes the block to the store. */
    void requireChildOfHead(Block next) {
        CoreInvariant.FINAL_BLOCK_EXTENDS_HEAD.require(
                next.header().parent().equals(head.id())
                        && next.height().equals(head.height().next()),
                next);
    }

    /** Makes a child of the head the new head, and drops all blocks that do not descend from it. */
    void advance(Block next) {
        head = next;
        long height = next.height().number();
        Deque<Node> obsolete = new ArrayDeque<>(level(height));
        level(height + 1).stream()
                .filter(above -> !above.parent().equals(next.id()))
                .forEach(obsolete::add);
        while (!obsolete.isEmpty()) {
            Node node = obsolete.remove();
            if (nodes.containsKey(node.block().id())) {
                drop(node);
                if (node.height() > height) {
                    obsolete.addAll(children(node));
                }
            }
        }
    }
}
