package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Applies finalizations. Once the finalized block and all its ancestors are here, this class executes and commits them
 * in order.
 */
final class Finalizer {
    /**
     * The maximum work of one step, in operations, which takes a fraction of a second. A replica that is behind may
     * have thousands of blocks to commit, and must still send messages and answer timers meanwhile.
     */
    private static final int MAX_STEP_WORK = 10_000;

    /** The work of a block without operations. */
    private static final int BLOCK_WORK = 100;

    /**
     * This many bytes of results count as one operation, because a step keeps its results and events in memory until it
     * ends.
     */
    private static final int BYTES_PER_WORK_UNIT = 4_096;

    private final ConsensusConfig config;
    private final BlockTree tree;
    private final Application application;
    private final Effects effects;
    private final Queries queries;

    /**
     * The finalizations that are not applied yet, by view. None may be dropped: the state of its view holds it too, so
     * a copy that arrived later would be ignored as known.
     */
    private final TreeMap<View, Certificate> waiting = new TreeMap<>();

    /** The work that the current step has done. */
    private int work;

    private boolean limited;
    /** Whether the next step continues this one. */
    private boolean continues;

    Finalizer(ConsensusConfig config, BlockTree tree, ConsensusPorts ports) {
        this.config = config;
        this.tree = tree;
        this.application = ports.application();
        this.effects = ports.effects();
        this.queries = ports.queries();
    }

    /** Resets the work, because a new step of the replica begins. */
    void beginStep() {
        work = 0;
        continues = false;
    }

    /**
     * Limits the work of each step from now on. There is no limit while the journal is restored: if a block at the end
     * of an epoch were left for later, the journal's certificates of the next epoch would be dropped.
     */
    void limitSteps() {
        limited = true;
    }

    /**
     * Returns whether this step has committed as much as it may while finalizations still wait. In that case it arms a
     * timer, so that the next step continues at once.
     */
    boolean isStepFull() {
        if (limited && work >= MAX_STEP_WORK && !waiting.isEmpty() && !continues) {
            continues = true;
            effects.arm(new Timer.Continue(), Duration.ZERO);
        }
        return continues;
    }

    void add(Certificate finalization) {
        waiting.put(finalization.view(), finalization);
    }

    void clear() {
        waiting.clear();
    }

    /** Returns the highest finalization that is not applied yet. */
    Optional<Certificate> target() {
        return waiting.isEmpty()
                ? Optional.empty()
                : Optional.of(waiting.lastEntry().getValue());
    }

    /** Returns the view of the highest known finalization, whether its blocks are here or not. */
    View highest(EpochState epoch) {
        return target().map(Certificate::view)
                .filter(view -> view.isAfter(epoch.finalized()))
                .orElse(epoch.finalized());
    }

    /**
     * Applies one finalization, if its blocks are here.
     *
     * @param committed gets each block when it has become the head
     */
    Applied applyOne(EpochState epoch, Consumer<Block> committed) {
        if (config.hasReachedHalt(tree.head().height()) || !epoch.isSupported()) {
            // This software must not execute the next block: it is above the halt height, or needs an upgrade.
            return Applied.NOTHING;
        }
        waiting.headMap(epoch.finalized(), true).clear();
        if (isStepFull()) {
            return Applied.NOTHING;
        }
        for (Certificate certificate : lowestAndHighest()) {
            BlockId block = certificate.subject().block();
            BlockTree.Path path = tree.path(block);
            if (block.equals(tree.head().id())
                    || (path.missing().equals(Optional.of(block)) && queries.isFinal(block))) {
                // The block is final already, through a descendant or an earlier view, so only the finalized view
                // changes.
                return applied(epoch, certificate, Optional.empty());
            }
            if (!path.blocks().isEmpty()) {
                return commit(epoch, certificate, path.blocks(), committed);
            }
            if (path.missing().isEmpty()) {
                throw new IllegalStateException("a finalization of " + certificate.subject()
                        + " contradicts the finalized block " + tree.head()
                        + ": a third or more of the power is Byzantine, or this disk is of another chain");
            }
        }
        return Applied.NOTHING;
    }

    /**
     * Returns the lowest waiting finalization, which is applied next, and the highest, which shows which blocks are
     * missing.
     */
    List<Certificate> lowestAndHighest() {
        return switch (waiting.size()) {
            case 0 -> List.of();
            case 1 -> List.of(waiting.firstEntry().getValue());
            default ->
                List.of(waiting.firstEntry().getValue(), waiting.lastEntry().getValue());
        };
    }

    /** The finalization that was applied, if any, and the next epoch, if it ended the current one. */
    record Applied(Optional<Certificate> by, Optional<EpochStart> next) {
        static final Applied NOTHING = new Applied(Optional.empty(), Optional.empty());

        boolean any() {
            return by.isPresent();
        }
    }

    private Applied commit(EpochState epoch, Certificate certificate, List<Block> path, Consumer<Block> committed) {
        Optional<EpochStart> next = Optional.empty();
        for (Block block : path) {
            if (config.isAboveHalt(block.height())) {
                // The certificate is of a block above the halt height. It stays in the journal for the next software
                // version.
                return Applied.NOTHING;
            }
            BlockTree.Result result = tree.execute(block.id(), new BlockRules(config, epoch));
            if (!(result instanceof BlockTree.Result.Valid valid)) {
                // consensus.md, Blocks and execution: a quorum has finalized this block, so it cannot be rejected any
                // more. This node's state differs from theirs, and it must stop rather than serve that state.
                String difference = result instanceof BlockTree.Result.Invalid invalid
                        ? invalid.rejection().message()
                        : result.toString();
                throw new DivergedResultException(block, difference, application);
            }
            Execution execution = valid.execution();
            next = epoch.isLast(block.header()) ? Optional.of(start(block, execution)) : Optional.empty();
            tree.requireChildOfHead(block);
            effects.commit(block, execution, ownCertificate(epoch, certificate, block), next);
            tree.advance(block);
            committed.accept(block);
            work += BLOCK_WORK
                    + Math.max(
                            Math.max(
                                    block.header().operationCount(),
                                    block.header().transactionCount()),
                            (int) (valid.footprint() / BYTES_PER_WORK_UNIT));
            if (!block.id().equals(certificate.subject().block()) && isStepFull()) {
                return Applied.NOTHING;
            }
        }
        return applied(epoch, certificate, next);
    }

    private Applied applied(EpochState epoch, Certificate certificate, Optional<EpochStart> next) {
        waiting.headMap(certificate.view(), true).clear();
        epoch.finalize(certificate.view());
        tree.decided(certificate.view());
        effects.decided(certificate);
        return new Applied(Optional.of(certificate), next);
    }

    private static Optional<Certificate> ownCertificate(EpochState epoch, Certificate top, Block block) {
        if (top.subject().block().equals(block.id())) {
            return Optional.of(top);
        }
        return epoch.undecidedUpTo(top.view()).stream()
                .flatMap(state -> state.certificate(VoteKind.FINALIZE).stream())
                .filter(certificate -> certificate.subject().block().equals(block.id()))
                .findFirst();
    }

    private static EpochStart start(Block last, Execution execution) {
        return new EpochStart(
                last.header().epoch().next(),
                last.id(),
                last.height(),
                last.header().time(),
                execution.stateRoot(),
                execution.next());
    }
}
