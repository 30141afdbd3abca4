package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.core.SimulatedCopy.Mishap;
import io.quorate.apps.abci.proto.AbciProto.AbciEvent;
import io.quorate.apps.abci.proto.AbciProto.FinalizeResponse;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.crypto.hash.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** adapter.md: Start, and Attesting. */
class AdapterRecoveryTest {
    private final AdapterWorld world = new AdapterWorld(1, 4, AdapterWorld.GENESIS, 0).settle();
    private final SimulatedCopy alice = world.copies.get(0);
    private final SimulatedCopy bob = world.copies.get(1);

    private String awaitFinding(SimulatedCopy copy, Code code) {
        world.until(() -> copy.findings().contains(code));
        return copy.adapter
                .status()
                .findings()
                .get(copy.findings().indexOf(code))
                .text();
    }

    static List<UnaryOperator<FinalizeResponse.Builder>> differences() {
        ByteString other = ByteString.copyFromUtf8("other");
        return List.of(
                results -> results.setAppHash(other),
                first(TxResult.newBuilder().setCode(1)),
                first(TxResult.newBuilder().setData(other)),
                first(TxResult.newBuilder().setGasUsed(1)),
                first(TxResult.newBuilder().setGasWanted(1)));
    }

    private static UnaryOperator<FinalizeResponse.Builder> first(TxResult.Builder result) {
        return results -> results.getTxResultsCount() == 0 ? results : results.setTxResults(0, result);
    }

    @ParameterizedTest
    @MethodSource("differences")
    void aCopyThatDivergesIsNamedAndServesNothingUntilItIsRestored(UnaryOperator<FinalizeResponse.Builder> fault) {
        int good = bob.application.blocks.size();
        bob.application.fault = fault;
        alice.submit("tx");
        assertThat(awaitFinding(bob, Code.DIVERGED)).endsWith("last matched it at height " + good);
        assertThat(awaitFinding(alice, Code.MEMBER_DIVERGED)).contains("bob at entry");
        assertThat(bob.submit("refused")).singleElement().isInstanceOf(TxAdmission.Unavailable.class);
        alice.submit("later");
        world.until(() -> alice.application.executed().contains("later"));

        bob.application.fault = results -> results;
        bob.suffer(Mishap.POWER_CUT);
        world.until(() -> bob.adapter.status().refusal().orElseThrow().code() == Code.DIVERGED);

        bob.announced.clear();
        bob.restartApplication(good);
        world.settle();
        assertThat(bob.application.executed()).containsExactly("tx", "later");
    }

    @Test
    void eventsAndTextsMayDiffer() {
        ByteString text = ByteString.copyFromUtf8("text");
        bob.application.fault = first(TxResult.newBuilder()
                .setLog(text)
                .setInfo(text)
                .addEvents(AbciEvent.newBuilder().setType(text)));
        alice.submit("tx");
        world.settle();
        assertThat(bob.application.executed()).containsExactly("tx");
    }

    @Test
    void aCopyThatNeverCatchesUpIsStillComparedAndNamed() {
        bob.callMillis = 100;
        bob.application.fault = results -> bob.application.blocks.size() > 20 ? results.clearAppHash() : results;
        world.until(() -> {
            world.appendBatch();
            world.run(100);
            return world.log.diverged.containsKey("bob");
        });
        assertThat(bob.adapter.status().state().getIndex()).isLessThan(world.log.agreedIndex());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROCESS_PROPOSAL", "FINALIZE_BLOCK", "COMMIT"})
    void anEntryThatCrashesEveryCopyIsNamedAndCanBeSkipped(String call) {
        long poison = world.appendBatch("panic " + call);
        world.appendBatch("after");
        world.run(5_000);
        assertThat(awaitFinding(alice, Code.APPLICATION_LOST)).contains("entry " + poison + " of dave");
        assertThat(alice.application.executed()).isEmpty();

        world.log.skip(poison, poison, Optional.empty());
        world.settle();
        bob.restartApplication(0);
        world.settle();
        assertThat(bob.application.executed()).containsExactly("after");
    }

    @Test
    void aCopyThatHasAppliedASkippedEntryStopsUntilItIsRestored() {
        int good = bob.application.blocks.size();
        world.copies.forEach(copy -> copy.nodeFailures = copy == bob ? 0 : 1);
        awaitFinding(alice, Code.NODE_UNAVAILABLE);
        world.run(1_000);
        long index = world.appendBatch("unwanted");
        bob.submit("wanted");
        world.until(() -> bob.application.executed().size() == 2);
        world.log.skip(index, index + 1, Optional.of("dave"));
        assertThat(awaitFinding(bob, Code.SKIPPED_ENTRY))
                .contains("entry " + index)
                .endsWith("height " + good);

        bob.announced.clear();
        world.copies.forEach(copy -> copy.nodeFailures = 0);
        bob.restartApplication(good);
        world.settle();
        assertThat(bob.application.executed()).containsExactly("wanted");
    }

    @Test
    void anApplicationThatHangsInASkippedEntryNeverCommitsIt() {
        world.copies.forEach(copy -> copy.callMillis = 40_000);
        long index = world.appendBatch("endless");
        awaitFinding(alice, Code.LAG);
        world.until(alice.store::isBlockOpen);
        world.log.skip(index, index, Optional.empty());
        awaitFinding(alice, Code.SKIPPED_ENTRY);
        world.run(100_000);
        assertThat(alice.application.executed()).isEmpty();
    }

    @Test
    void aRestartedApplicationGetsABlockBeforeItServes() {
        int before = bob.application.blocks.size();
        bob.suffer(Mishap.APPLICATION_KILLED);
        world.until(() -> bob.adapter.status().refusal().isEmpty());
        assertThat(bob.application.blocks).hasSize(before + 1);
    }

    @Test
    void aLostApplicationAnswersThoseWhoWait() {
        List<TxAdmission> answers = bob.submit("one", "two");
        bob.suffer(Mishap.APPLICATION_KILLED);
        assertThat(answers).hasSize(2).hasOnlyElementsOfType(TxAdmission.Unavailable.class);
    }

    @Test
    void drainingFinishesTheOpenBlockAndBeginsNoOther() {
        world.appendBatch("one");
        world.appendBatch("two");
        world.until(bob.store::isBlockOpen);
        assertThat(bob.adapter.drain()).isFalse();
        world.run(1_000);
        assertThat(bob.adapter.drain()).isTrue();
        assertThat(bob.application.executed()).containsExactly("one");
    }

    @Test
    void dataOfAnotherGenesisOrLogOrHeightIsRefused() {
        bob.settings = new AdapterSettings(
                AdapterWorld.GENESIS.toBuilder().setChainId("other").build(), ByteString.EMPTY, 0);
        bob.suffer(Mishap.ADAPTER_KILLED);
        assertThat(awaitFinding(bob, Code.DATA_MISMATCH)).contains("another genesis");
        bob.restartApplication(0);
        awaitFinding(bob, Code.DIVERGED);

        bob.store = new ModelAdapterStore(() -> {});
        bob.suffer(Mishap.ADAPTER_KILLED);
        assertThat(awaitFinding(bob, Code.DATA_MISMATCH)).contains("no such block");

        world.log.entries.replaceAll(entry -> new FinalEntry(entry.index(), "dave", 0, Hash.ZERO, entry.data()));
        alice.suffer(Mishap.ADAPTER_KILLED);
        assertThat(awaitFinding(alice, Code.DATA_MISMATCH)).contains("another log");
    }

    @Test
    void aTrimmedLogLetsACopyResumeAndAnEmptyApplicationDestroysNoBlocks() {
        world.log.oldest = world.log.entries.size() + 1L;
        bob.suffer(Mishap.POWER_CUT);
        world.settle();
        bob.restartApplication(0);
        awaitFinding(bob, Code.LOG_TRIMMED);
        assertThat(bob.store.block(1)).isPresent();
    }

    @Test
    void aWrongNumberOfResultsIsNeverCommitted() {
        bob.application.fault = FinalizeResponse.Builder::clearTxResults;
        alice.submit("tx");
        assertThat(awaitFinding(bob, Code.APPLICATION_FAULT)).contains("0 results for the 1 transactions");
        world.run(1_000);
        assertThat(bob.application.executed()).isEmpty();
    }

    @Test
    void afterALongOutageOfItsNodeACopyIsNotReadyUntilItHasCaughtUp() {
        bob.nodeFailures = 1;
        bob.callMillis = 20;
        for (int second = 0; second < 30; second++) {
            world.appendBatch();
            world.run(1_000);
        }
        bob.nodeFailures = 0;
        world.until(() -> bob.adapter.status().notReady().isEmpty());
        assertThat(bob.application.blocks).hasSameSizeAs(alice.application.blocks);
    }
}
