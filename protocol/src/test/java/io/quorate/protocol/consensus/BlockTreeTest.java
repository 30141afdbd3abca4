package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.consensus.BlockTree.Reason;
import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VotingPower;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The tree bounds the memory for blocks that are not final, since anybody can make them. */
class BlockTreeTest {
    private static final byte[] RESULT = new byte[4 << 20];

    private final Samples samples = new Samples(1);
    private final List<Block> made = new ArrayList<>();
    private final Block head = block(10, new BlockId(Hash.ZERO));
    private final List<Block> journaled = new ArrayList<>();
    private BlockTree tree = new BlockTree(unused(), MerkleState.empty(), head, BlockMemory.FULL, journaled::add);

    private static Application unused() {
        return (Application) Proxy.newProxyInstance(
                Application.class.getClassLoader(), new Class<?>[] {Application.class}, (proxy, method, arguments) -> {
                    throw new AssertionError(method + " is not needed here");
                });
    }

    /** A block of about 1 MB. */
    private Block block(long height, BlockId parent) {
        Transaction transaction = samples.transaction(PublicKey.of(samples.bytes(32)), 1, 15_000);
        return block(height, parent, Collections.nCopies(1_000_000 / transaction.size(), transaction));
    }

    private Block block(long height, BlockId parent, List<Transaction> body) {
        Block block = samples.block(new Height(height), parent, body);
        made.add(block);
        return block;
    }

    /** The blocks that the tree holds, without its head. */
    private List<Block> blocks() {
        return made.stream()
                .filter(block -> !block.equals(tree.head()) && tree.holds(block.id()))
                .toList();
    }

    private long heldBytes() {
        return blocks().stream()
                .flatMap(block -> block.transactions().stream())
                .mapToLong(Transaction::footprint)
                .sum();
    }

    private Block added(Block block) {
        assertThat(tree.add(CheckedBlock.good(block))).isTrue();
        return block;
    }

    private Block certified(Block block) {
        tree.keep(block.id(), new View(block.height().number()), Reason.CERTIFIED);
        return block;
    }

    private Block voted(Block block) {
        tree.keep(block.id(), new View(block.height().number()), Reason.PROPOSED);
        return block;
    }

    @Test
    void unreferencedBlocksGetASmallShareAndTheOldestIsEvicted() {
        List<Block> loose = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            loose.add(added(block(12 + i, samples.blockId())));
        }
        assertThat(heldBytes())
                .isBetween(BlockMemory.FULL.unreferenced() / 2, BlockMemory.FULL.unreferenced() + 3_000_000);
        assertThat(tree.holds(loose.get(0).id())).isFalse();
        assertThat(tree.holds(loose.get(99).id())).isTrue();
    }

    @Test
    void nodeWithLittleMemoryHoldsFewerBlocks() {
        tree = new BlockTree(unused(), MerkleState.empty(), head, BlockMemory.MINIMUM, journaled::add);
        for (int i = 0; i < 50; i++) {
            added(block(12 + i, samples.blockId()));
        }
        assertThat(heldBytes()).isLessThanOrEqualTo(16L << 20);

        for (int i = 0; i < 50; i++) {
            voted(added(block(11, head.id())));
        }
        assertThat(heldBytes()).isBetween(32L << 20, 64L << 20);
    }

    /** A node that cannot hold all blocks up to the next finalization would never get past them. */
    @Test
    void aLargeNodeProposesNoMoreThanTheSmallestCanHold() {
        Block tip = head;
        long beforeLast = 0;
        while (!tree.isBacklogged(tip)) {
            beforeLast = heldBytes();
            tip = added(certified(block(tip.height().number() + 1, tip.id())));
        }

        assertThat(beforeLast + BlockMemory.LARGEST_BLOCK).isLessThanOrEqualTo(BlockMemory.MINIMUM.bytes());
    }

    @Test
    void unreferencedBlocksDoNotEvictCertifiedOnes() {
        List<Block> below = new ArrayList<>();
        BlockId parent = head.id();
        for (int i = 0; i < 30; i++) {
            Block block = added(certified(block(11 + i, parent)));
            parent = block.id();
            below.add(block);
        }
        for (int i = 0; i < 100; i++) {
            tree.add(CheckedBlock.good(block(12 + i, samples.blockId())));
        }
        assertThat(below).allMatch(block -> tree.holds(block.id()));
        assertThat(heldBytes()).isLessThanOrEqualTo(BlockMemory.FULL.bytes());
    }

    /** A replica that is behind receives the certificate first, then its block, then the block's ancestors. */
    @Test
    void ancestorsOfACertifiedBlockAreKeptInAnyOrderOfArrival() {
        Block lower = block(11, head.id());
        Block upper = certified(block(12, lower.id()));
        added(upper);
        added(lower);
        for (int i = 0; i < 100; i++) {
            tree.add(CheckedBlock.good(block(13 + i, samples.blockId())));
        }
        assertThat(tree.path(upper.id()).blocks()).containsExactly(lower, upper);

        tree.decided(new View(12));
        Block late = added(block(12, lower.id()));
        for (int i = 0; i < 100; i++) {
            tree.add(CheckedBlock.good(block(13 + i, samples.blockId())));
        }
        assertThat(tree.holds(late.id())).isFalse();
    }

    @Test
    void ifAllBlocksAreCertifiedTheHighestAreEvicted() {
        List<Block> certified = new ArrayList<>();
        BlockId parent = head.id();
        for (int i = 0; i < 80; i++) {
            Block block = certified(block(11 + i, parent));
            parent = block.id();
            certified.add(block);
            tree.add(CheckedBlock.good(block));
        }
        assertThat(heldBytes()).isLessThanOrEqualTo(BlockMemory.FULL.bytes());
        assertThat(tree.holds(certified.get(0).id())).isTrue();
        assertThat(tree.holds(certified.get(79).id())).isFalse();
    }

    /** Otherwise no block could be added on a certified one, and finality would stop for good. */
    @Test
    void blocksWithOnlyThisReplicasVoteAreEvictedForNewProposals() {
        List<Block> voted = new ArrayList<>();
        for (int i = 0; i < 80; i++) {
            voted.add(voted(added(block(11, head.id()))));
        }
        assertThat(heldBytes()).isBetween(BlockMemory.FULL.bytes() / 2, BlockMemory.FULL.bytes());
        assertThat(tree.holds(voted.get(0).id())).isFalse();

        certified(voted.get(79));
        added(block(12, voted.get(79).id()));

        assertThat(tree.holds(voted.get(79).id())).isTrue();
    }

    /** An execution result of about 4 MiB. */
    private Application.Execution result() {
        TreeMap<StateKey, Optional<byte[]>> changes = new TreeMap<>();
        changes.put(StateKey.of("key"), Optional.of(RESULT));
        return new Application.Execution(
                Hash.ZERO,
                new StateChanges(changes),
                List.of(),
                List.of(),
                ValidatorSet.of(List.of(new Validator(PublicKey.of(new byte[] {1}), new VotingPower(1)))),
                0);
    }

    @Test
    void executionResultsCountTowardsTheLimit() {
        Block parent = head;
        int executed = 0;
        while (!tree.isBacklogged(parent)) {
            parent = block(parent.height().number() + 1, parent.id(), List.of());
            tree.addExecuted(parent, result());
            executed++;
        }
        assertThat(executed).isEqualTo((int) (BlockMemory.FULL.bytes() / 2 / RESULT.length));
        tree.advance(tree.path(parent.id()).blocks().get(0));
        assertThat(tree.isBacklogged(parent)).as("final blocks don't count").isFalse();
    }

    @Test
    void executionResultsOfUnusedBranchesAreEvicted() {
        Block other = block(11, head.id(), List.of());
        tree.addExecuted(other, result());
        List<Block> branch = new ArrayList<>(List.of(head));
        for (int i = 0; i < 40; i++) {
            Block parent = branch.get(i);
            Block next = block(parent.height().number() + 1, parent.id(), List.of());
            tree.addExecuted(next, result());
            branch.add(next);
        }
        assertThat(tree.stateAfter(branch.get(40).id()).get(StateKey.of("key"))).contains(RESULT);
        assertThat(tree.holds(other.id())).isTrue();
        assertThatThrownBy(() -> tree.stateAfter(other.id())).hasMessageContaining("before it was executed");
    }

    /** While finality stalls, leaders go on with empty blocks, and the last of them finalizes all the others. */
    @Test
    void anEmptyBlockAlwaysFitsOnCertifiedBlocks() {
        BlockId parent = head.id();
        for (int i = 0; i < BlockTree.MAX_UNCERTIFIED_BLOCKS + 100; i++) {
            parent = certified(added(block(11 + i, parent, List.of()))).id();
        }
        assertThat(tree.path(parent).blocks()).hasSize(BlockTree.MAX_UNCERTIFIED_BLOCKS + 100);

        // After a restart the journal restores blocks before their certificates.
        BlockTree again = new BlockTree(unused(), MerkleState.empty(), head, BlockMemory.FULL, journaled::add);
        blocks().forEach(again::restore);
        assertThat(again.path(parent).blocks()).hasSize(BlockTree.MAX_UNCERTIFIED_BLOCKS + 100);

        Block voted = voted(added(block(12, samples.blockId(), List.of())));
        added(block(13, samples.blockId(), List.of()));
        assertThat(tree.holds(voted.id())).as("beside the certified blocks").isTrue();
    }

    /** Blocks without a certificate or a vote of this replica are not journaled. */
    @Test
    void blocksWithAVoteOrACertificateAreJournaledOnce() {
        Block lower = added(block(11, head.id()));
        Block upper = added(block(12, lower.id()));
        Block above = added(voted(block(13, upper.id())));
        assertThat(journaled).isEmpty();

        certified(upper);
        assertThat(journaled).containsExactlyInAnyOrder(lower, upper);

        tree.journal(above.id());
        certified(above);
        assertThat(journaled).containsExactlyInAnyOrder(lower, upper, above);
        assertThat(tree.journaled()).containsExactly(lower, upper, above);
    }

    @Test
    void advancingTheHeadDropsBlocksThatCannotDescendFromIt() {
        Block next = added(block(11, head.id(), List.of()));
        Block above = added(block(12, next.id(), List.of()));
        Block beside = added(block(11, head.id(), List.of()));
        Block onBeside = added(block(12, beside.id(), List.of()));
        Block onThat = added(block(13, onBeside.id(), List.of()));
        Block orphan = added(block(12, samples.blockId(), List.of()));
        Block higherOrphan = added(block(13, samples.blockId(), List.of()));

        tree.advance(next);

        assertThat(blocks()).containsExactly(above, higherOrphan);
        assertThat(List.of(beside, onBeside, onThat, orphan)).noneMatch(block -> tree.holds(block.id()));
        assertThat(tree.path(above.id()).blocks()).containsExactly(above);
    }

    /** A replica that is behind fetches the missing blocks below while new blocks arrive above. */
    @Test
    void addingABlockCostsTheSameHoweverManyWaitAboveAGap() {
        assertThat(lookupsWhileCatchingUp(4_000)).isEqualTo(lookupsWhileCatchingUp(100));
    }

    @Test
    void evictingResultsCostsTheSameHoweverManyBlocksWait() {
        assertThat(lookupsOverTheLimit(4_000)).isEqualTo(lookupsOverTheLimit(100));
    }

    private long lookupsOverTheLimit(int waiting) {
        BlockTree behind = new BlockTree(unused(), MerkleState.empty(), head, BlockMemory.FULL, journaled::add);
        for (int i = 0; i < waiting; i++) {
            Block block = block(100 + i, samples.blockId(), List.of());
            behind.keep(block.id(), new View(100 + i), Reason.CERTIFIED);
            behind.add(CheckedBlock.good(block));
        }
        long before = behind.lookups();
        for (long bytes = 0; bytes < 2 * BlockMemory.FULL.bytes(); bytes += RESULT.length) {
            behind.addExecuted(block(11, head.id(), List.of()), result());
        }
        return behind.lookups() - before;
    }

    private long lookupsWhileCatchingUp(int live) {
        List<Block> gap = new ArrayList<>();
        BlockId parent = head.id();
        for (int i = 0; i < 50; i++) {
            gap.add(block(11 + i, parent, List.of()));
            parent = gap.get(i).id();
        }
        BlockTree behind = new BlockTree(unused(), MerkleState.empty(), head, BlockMemory.FULL, journaled::add);
        BlockId lowest = parent;
        for (int i = 0; i < live; i++) {
            Block block = block(61 + i, parent, List.of());
            parent = block.id();
            lowest = i == 0 ? parent : lowest;
            behind.keep(parent, new View(61 + i), Reason.CERTIFIED);
            behind.add(CheckedBlock.good(block));
            behind.path(parent);
        }
        long before = behind.lookups();
        for (Block block : gap) {
            behind.keep(block.id(), new View(block.height().number()), Reason.CERTIFIED);
            behind.add(CheckedBlock.good(block));
            assertThat(behind.path(lowest).blocks().isEmpty()).isEqualTo(!block.equals(gap.get(49)));
            assertThat(behind.path(block.id()).blocks()).containsExactly(block);
            behind.advance(block);
            Block another = block(61 + live, parent, List.of());
            parent = another.id();
            live++;
            behind.add(CheckedBlock.good(another));
            if (!block.equals(gap.get(49))) {
                assertThat(behind.path(parent).blocks()).isEmpty();
            }
        }
        return behind.lookups() - before;
    }

    /** Such blocks never fall below the head. They once made all leaders propose empty blocks for good. */
    @Test
    void proposalsOfAFarHeightNeitherStopTransactionsNorOutlastTheirViews() {
        List<Block> far = new ArrayList<>();
        for (int view = 1; view <= 40; view++) {
            far.add(added(block(1L << 60, samples.blockId())));
            tree.keep(far.get(view - 1).id(), new View(view), Reason.PROPOSED);
        }
        assertThat(tree.isBacklogged(head)).isFalse();

        tree.decided(new View(39));
        for (int i = 0; i < 40; i++) {
            added(block(12, samples.blockId()));
        }
        assertThat(far).filteredOn(block -> tree.holds(block.id())).containsExactly(far.get(39));
    }

    @Test
    void aBlockWithoutRoomIsNotJournaled() {
        Block top = head;
        do {
            top = certified(block(top.height().number() + 1, top.id()));
        } while (tree.add(CheckedBlock.good(top)));

        assertThat(tree.add(CheckedBlock.good(top))).isFalse();
        assertThat(journaled.stream().map(Block::id)).doesNotContain(top.id());
    }

    @Test
    void onlyAChildOfTheHeadMayBecomeFinal() {
        tree.requireChildOfHead(block(11, head.id(), List.of()));
        for (Block other :
                List.of(block(12, head.id(), List.of()), block(11, head.header().parent(), List.of()))) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> tree.requireChildOfHead(other))
                    .withMessageContaining("FINAL_BLOCK_EXTENDS_HEAD");
        }
    }
}
