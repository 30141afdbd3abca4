package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.staking.EpochEnd;
import io.quorate.crypto.signature.Signature;
import io.quorate.network.LogCapture;
import io.quorate.node.EmptyBlocks;
import io.quorate.node.config.Chains;
import io.quorate.node.health.ValidatorNames;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Important events are a single clear line at WARN. */
class LogObserverTest {
    private static final Genesis GENESIS = Chains.load("local4");

    private final LogCapture log = new LogCapture("quorate.consensus");
    private final AtomicLong nanos = new AtomicLong();
    private final ValidatorNames names = new ValidatorNames(
            GENESIS, EpochSets.of(new Epoch(1), GENESIS.validators())::get, () -> key -> Optional.empty());
    private final LogObserver observer = new LogObserver(names, nanos::get);

    @AfterEach
    void close() {
        log.close();
    }

    private void finalized(Application.Event... events) {
        observer.finalized(Round.of(1, 7), EmptyBlocks.at(7), List.of(), List.of(events), Optional.empty());
    }

    private static Application.Event event(String name, Map<String, String> fields) {
        return new Application.Event(name, new TreeMap<>(fields));
    }

    @Test
    void keepingTheLastValidatorIsLogged() {
        finalized(event(
                EpochEnd.VALIDATOR_KEPT, Map.of("account", "ab", "name", "alice", "power", "95", "reason", "jailed")));
        assertThat(log.lines())
                .containsExactly(
                        "block 7: alice is the last validator and STAYS IN THE SET although it is jailed: an empty "
                                + "set could finalize nothing. Add other validators (quorate validator join)");
    }

    @Test
    void aSlashingIsLoggedWithValidatorReasonAndPenalty() {
        finalized(event(
                EvidenceRules.VALIDATOR_SLASHED,
                Map.ofEntries(
                        Map.entry("account", "ab"),
                        Map.entry("name", "dave"),
                        Map.entry("key", "cd"),
                        Map.entry("reason", "Equivocation"),
                        Map.entry("penalty", "5"),
                        Map.entry("stake", "95"),
                        Map.entry("status", "banned"),
                        Map.entry("epoch", "3"),
                        Map.entry("view", "12"),
                        Map.entry("evidence", "ef01"),
                        Map.entry("height", "0"),
                        Map.entry("time", "1000"))));
        assertThat(log.lines())
                .containsExactly("block 7 slashes dave for Equivocation in view 3/12: it loses 5 of its stake, keeps 95"
                        + " and is banned (evidence ef01)");
    }

    /** A block with a wrong state root creates no evidence, so only this line and a metric report it. */
    @Test
    void anInvalidProposalIsLoggedWithProposerAndReason() {
        observer.invalid(
                Round.of(1, 7),
                new ValidatorIndex(1),
                EmptyBlocks.at(7),
                new Rejection(BlockDefect.WRONG_RESULT, "state root ab, not cd"));
        assertThat(log.lines())
                .containsExactly("view 1/7: the proposal of bob is invalid and was nullified: state root ab, not cd");
    }

    @Test
    void repeatedInvalidProposalsCauseOneWarningForEachLeader() {
        for (int view = 1; view <= 1_000; view++) {
            observer.invalid(
                    Round.of(1, view),
                    new ValidatorIndex(view % 4),
                    EmptyBlocks.at(7),
                    new Rejection(BlockDefect.WRONG_RESULT, "another root"));
        }
        assertThat(log.lines()).hasSize(4);
    }

    @Test
    void ordinaryEventsCauseNoWarning() {
        finalized(
                event(EpochEnd.EPOCH_ENDED, Map.of("epoch", "1", "joined", "1", "left", "0")),
                event("validator.joined", Map.of("name", "eve")));
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aChangeOfTheSetNamesTheValidators() {
        assertThat(LogObserver.setChanges(List.of(
                        event(EpochEnd.LEFT, Map.of("name", "org-e")),
                        event(EpochEnd.JOINED, Map.of("name", "", "account", "ab")),
                        event(EpochEnd.EPOCH_ENDED, Map.of()))))
                .isEqualTo("removed org-e, added ab");
    }

    @Test
    void aNullifiedViewIsLoggedWithItsLeaderAndReasonButNotAgainAtOnce() {
        try (LogCapture info = new LogCapture("quorate.consensus", Level.INFO)) {
            observer.nullified(Round.of(1, 7), new ValidatorIndex(1), NullifyReason.LEADER_TIMEOUT);
            observer.nullified(Round.of(1, 11), new ValidatorIndex(1), NullifyReason.LEADER_TIMEOUT);
            assertThat(info.lines())
                    .containsExactly(
                            "view 1/7, led by bob, was nullified: its proposal did not arrive in time (leader_timeout)");
        }
    }

    @Test
    void theEmptyBlocksOfAMinuteShareALine() {
        try (LogCapture info = new LogCapture("quorate.consensus", Level.INFO)) {
            for (int height = 1; height <= 24; height++) {
                finalizedAfter(Duration.ofSeconds(5), EmptyBlocks.at(height));
            }
            assertThat(info.lines())
                    .satisfiesExactly(
                            first -> assertThat(first)
                                    .startsWith("finalized block 1 ")
                                    .doesNotContain("since the last line"),
                            second -> assertThat(second)
                                    .startsWith("finalized block 13 ")
                                    .endsWith("(11 blocks with 0 transactions since the last line)"));
        }
    }

    @Test
    void aBlockWithATransactionIsLoggedAtOnceUnlessTheChainIsBusy() {
        Transaction transaction = new Transaction.Draft(
                        GENESIS.chain(),
                        GENESIS.members().get(0).account(),
                        new Transaction.Salt(0, 0),
                        new BlockTime(1_000),
                        List.of(new byte[1]))
                .signed(Signature.of(new byte[64]));
        try (LogCapture info = new LogCapture("quorate.consensus", Level.INFO)) {
            finalizedAfter(Duration.ofSeconds(5), EmptyBlocks.at(1));
            finalizedAfter(Duration.ofSeconds(1), Block.of(EmptyBlocks.at(2).header(), List.of(transaction)));
            assertThat(info.lines()).hasSize(2).last().asString().contains("with 1 transaction:");

            for (int height = 3; height < 6_003; height++) {
                finalizedAfter(
                        Duration.ofMillis(10), Block.of(EmptyBlocks.at(height).header(), List.of(transaction)));
            }
            assertThat(info.lines())
                    .as("a minute of a busy chain")
                    .hasSizeLessThan(25)
                    .last()
                    .asString()
                    .contains("with 1 transaction:", "(499 blocks with 499 transactions since the last line)");
        }
    }

    @Test
    void aViewIsDescribedInWordsAndItsFinalBlockNamesLeaderAndSigners() {
        Round round = Round.of(1, 7);
        ValidatorIndex bob = new ValidatorIndex(1);
        Block block = EmptyBlocks.at(7);
        Signature signature = Signature.of(new byte[64]);
        Certificate finalization = new Certificate(
                VoteSubject.finalize(round, new View(6), block.id()),
                Signers.none(4).with(new ValidatorIndex(0)).with(bob).with(new ValidatorIndex(3)),
                List.of(signature, signature, signature));
        String signed = "signed by alice, bob, dave with power 300 of 400";
        ViewLog views = new ViewLog(names);

        try (LogCapture all = new LogCapture("quorate", Level.DEBUG)) {
            views.entered(round, bob, Optional.empty());
            views.counted(new Vote(VoteSubject.notarize(round, new View(6), block.id()), bob, signature));
            views.heard(new Vote(VoteSubject.nullify(round), new ValidatorIndex(2), signature));
            views.certified(finalization);

            assertThat(all.lines().stream().map(line -> line.replace(block.id().shortHex(), "ID")))
                    .containsExactly(
                            "view 1/7 begins its epoch, and bob leads it",
                            "view 1/7: bob proposes and votes to notarize block ID",
                            "view 1/7: charlie votes to nullify the view, after the quorum",
                            "view 1/7: block ID is final, " + signed);
        }
        try (LogCapture info = new LogCapture("quorate.consensus", Level.INFO)) {
            observer.finalized(round, block, List.of(), List.of(), Optional.of(finalization));

            assertThat(info.lines())
                    .singleElement()
                    .asString()
                    .endsWith("proposed by alice, " + signed + " in view 1/7");
        }
    }

    private void finalizedAfter(Duration pause, Block block) {
        nanos.addAndGet(pause.toNanos());
        observer.finalized(Round.of(1, 7), block, List.of(), List.of(), Optional.empty());
    }
}
