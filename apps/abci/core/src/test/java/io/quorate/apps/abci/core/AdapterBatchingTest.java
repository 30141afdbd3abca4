package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AbciProto.InitChainRequest;
import io.quorate.apps.abci.proto.AdapterProto.BatchPart;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** adapter.md: Batches, The pool, and Proposing. */
class AdapterBatchingTest {
    private AdapterWorld world = new AdapterWorld(1, 3, AdapterWorld.GENESIS, 0).settle();
    private SimulatedCopy alice = world.copies.get(0);

    private void startWith(long maxBytes, long maxGas) {
        InitChainRequest.Builder genesis = AdapterWorld.GENESIS.toBuilder().setInitialHeight(100);
        genesis.getConsensusParamsBuilder()
                .getBlockBuilder()
                .setMaxBytes(maxBytes)
                .setMaxGas(maxGas);
        world = new AdapterWorld(1, 3, genesis.build(), 0).settle();
        alice = world.copies.get(0);
    }

    private List<String> executed() {
        world.settle();
        return alice.application.executed();
    }

    private static String[] numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toArray(String[]::new);
    }

    @Test
    void dependentTransactionsKeepTheirOrderAcrossTheBlocksOfOthers() {
        for (String tx : numbered("ann#", 50)) {
            alice.submit(tx);
            world.appendBatch();
            world.run(15);
        }
        assertThat(executed()).containsExactly(numbered("ann#", 50));
    }

    @Test
    void theLongestTransactionTravelsInMorePartsThanTheWindowHolds() {
        String longest = "x".repeat(BatchFormat.MAX_TX_BYTES);
        assertThat(alice.submit(longest + "x")).containsExactly(new TxAdmission.TooLarge(BatchFormat.MAX_TX_BYTES));
        alice.submit(longest);
        world.settle();
        assertThat(alice.announced.get(alice.announced.size() - 1).getTxsList())
                .containsExactly(ByteString.copyFromUtf8(longest));
    }

    @Test
    void eightPartsAreAppendedInOneCall() {
        int before = alice.appendCalls;
        alice.submit(AdapterWorld.large("long", 12));
        assertThat(executed()).containsExactly("long");
        assertThat(alice.appendCalls - before).isEqualTo(2);
    }

    @Test
    void aBatchWhosePartsWereReorderedIsAppendedAgainPartByPart() {
        alice.reordersAppends = true;
        alice.submit(AdapterWorld.large("long", 3));
        assertThat(executed()).containsExactly("long");
    }

    @Test
    void aTransactionThatIsPooledOrHasSucceededIsRefused() {
        List<TxAdmission> answers = alice.submit("first", "once", "once");
        world.settle();
        assertThat(answers).hasSize(3).containsOnlyOnce(new TxAdmission.Duplicate());
        assertThat(world.copies.get(1).submit("once")).containsExactly(new TxAdmission.Duplicate());
        assertThat(executed()).containsExactly("first", "once");
    }

    @Test
    void aTransactionThatIsOnlyCheckedOrFailsItsCheckIsNotProposed() {
        List<TxAdmission> answers = alice.submit("ann#7");
        alice.adapter.submit(ByteString.copyFromUtf8("valid"), false, answers::add);
        assertThat(executed()).isEmpty();
        assertThat(answers)
                .map(answer -> ((TxAdmission.Checked) answer).result().getCode())
                .containsExactly(1, 0);
    }

    @Test
    void thePoolShowsOnlyCheckedTransactionsThatWaitAndAtMostABatchOfThem() {
        String longest = " ".repeat(BatchFormat.MAX_TX_BYTES - 1);
        alice.adapter.submit(ByteString.copyFromUtf8("only checked"), false, answer -> {});
        List<TxAdmission> answers = alice.submit("a", "ann#7", "b" + longest, "c" + longest, "d");
        assertThat(alice.adapter.pool(9)).isEqualTo(PoolContents.EMPTY);

        world.until(() -> answers.size() == 5);
        assertThat(alice.adapter.pool(1))
                .isEqualTo(
                        new PoolContents(List.of(ByteString.copyFromUtf8("a")), 4, 2 + 2L * BatchFormat.MAX_TX_BYTES));
        assertThat(alice.adapter.pool(9).oldest()).map(ByteString::size).containsExactly(1, BatchFormat.MAX_TX_BYTES);

        world.settle();
        assertThat(alice.adapter.pool(9)).isEqualTo(PoolContents.EMPTY);
    }

    @Test
    void aFullPoolRefusesUntilItHasRoom() {
        assertThat(alice.submit(numbered("ann#9", TxPool.MAX_TXS + 1))).containsExactly(new TxAdmission.PoolFull());
        world.settle();
        assertThat(alice.submit(numbered("ann#9" + " ".repeat(1_000_000), 34)))
                .containsExactly(new TxAdmission.PoolFull());
        world.settle();
        alice.submit(AdapterWorld.large("fits", 12));
        assertThat(executed()).containsExactly("fits");
    }

    @Test
    void halvingFindsTheTransactionForWhichABatchIsRejected() {
        String[] txs = numbered("tx ", 64);
        txs[41] = "reject";
        alice.submit(txs);
        assertThat(executed()).hasSize(63).doesNotHaveDuplicates();
        assertThat(alice.dropped).isOne();
        assertThat(alice.application.proposals)
                .filteredOn(batch -> batch.contains("reject"))
                .hasSizeLessThanOrEqualTo(12);
    }

    @Test
    void anAttackerWhoInvalidatesTransactionsFirstCannotAddNewOnesToTheRetry() {
        alice.submit("first", "eve0#0", "eve1#0", "eve2#0", "honest");
        world.until(() -> alice.application.executed().contains("first"));
        for (int round = 0; round < 10; round++) {
            int seen = (int) attempts();
            alice.submit("eve" + (round + 3) + "#0");
            world.appendBatch("eve" + round + "#0 instead");
            world.until(() -> attempts() > seen || alice.application.executed().contains("honest"));
        }
        assertThat(executed()).contains("honest");
        // The first batch can have four of the attacker's transactions.
        assertThat(attempts()).isBetween(2L, 5L);
    }

    private long attempts() {
        return alice.application.proposals.stream()
                .filter(batch -> batch.contains("honest"))
                .count();
    }

    @Test
    void aRewrittenTransactionIsExecutedOnceAndADeferredOneLater() {
        alice.submit("first", "alone", "rewrite", "last");
        assertThat(executed()).containsExactly("first", "alone", "rewritten", "last");
    }

    @Test
    void batchesKeepToTheApplicationsLimits() {
        startWith(100, 30);
        alice.submit(numbered("tx ", 10));
        alice.submit(numbered("long" + "-".repeat(60), 3));
        assertThat(executed()).hasSize(13);
        assertThat(alice.application.blocks).allMatch(block -> block.getTxsCount() <= 3 && block.getHeight() >= 100);

        startWith(100, 9);
        List<TxAdmission> answers = alice.submit("x".repeat(97), "costly");
        world.appendBatch("x".repeat(99));
        assertThat(executed()).isEmpty();
        assertThat(answers).containsExactly(new TxAdmission.TooLarge(96), new TxAdmission.TooMuchGas(9));
    }

    @Test
    void malformedAndOversizedBatchesNeverReachTheApplication() {
        alice.application.proposals.clear();
        ByteString valid = world.parts("tx").get(0);
        world.append(ByteString.EMPTY);
        world.append(valid.concat(valid));
        world.append(valid.concat(ByteString.fromHex("2801")));
        world.append(BatchPart.newBuilder()
                .setNumber(1)
                .setCount(1)
                .setData(ByteString.fromHex("0a05"))
                .build()
                .toByteString());
        world.appendBatch(Collections.nCopies(BatchFormat.MAX_TXS + 1, "").toArray(String[]::new));
        world.settle();
        assertThat(alice.application.proposals).isEmpty();
    }

    @Test
    void aFirstPartDiscardsOnlyItsOwnMembersUnfinishedBatch() {
        List<ByteString> discarded = world.parts(AdapterWorld.large("lost", 2));
        List<ByteString> kept = world.parts(AdapterWorld.large("kept", 2));
        List.of(discarded.get(0), kept.get(0), discarded.get(1)).forEach(world::append);
        alice.submit("between");
        assertThat(executed()).containsExactly("between");
        List.of(kept.get(1), kept.get(1)).forEach(world::append);
        assertThat(executed()).containsExactly("between", "kept");
    }

    @Test
    void anIdleChainGetsAboutOneBlockInEachIntervalFromAllMembersTogether() {
        int before = world.log.entries.size();
        world.run(60_000);
        assertThat(world.log.entries).hasSize(before);

        AdapterWorld ticking = new AdapterWorld(1, 4, AdapterWorld.GENESIS, 10_000).settle();
        before = ticking.log.entries.size();
        ticking.run(300_000);
        assertThat(ticking.log.entries.size() - before).isBetween(20, 33);
    }
}
