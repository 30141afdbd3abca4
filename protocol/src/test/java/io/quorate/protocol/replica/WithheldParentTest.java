package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timers of a view allow for the time in which a search obtains the parent: consensus.md, Timers. */
class WithheldParentTest {
    @ParameterizedTest
    @CsvSource({"4, 0, 2.5", "7, 0, 4.5", "4, 9, 5.5", "4, 17, 8.3", "40, 0, 12"})
    void theAllowanceCoversTheSearchAndTheAnswer(int validators, int longTransactions, double deltas) {
        TestChain chain = new TestChain(
                Duration.ofHours(1),
                LongStream.generate(() -> 1).limit(validators).toArray());
        Block parent = TestChain.holding(
                chain.block(chain.root, 1, 1_000),
                IntStream.range(0, longTransactions)
                        .mapToObj(chain::transaction)
                        .toList(),
                longTransactions);
        Solo solo = new Solo(chain, chain.leader(3)).start();
        int[] others = IntStream.range(0, validators)
                .filter(other -> other != solo.self)
                .toArray();

        solo.certify(Solo.notarizes(1, 0, parent), others)
                .from(others[0], new Message.BlockResponse(parent, Optional.empty(), true))
                .step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(100)))));

        Duration leaderTimer = Objects.requireNonNull(solo.delays.get(new Timer.Leader(Solo.round(2))));
        assertThat((double) leaderTimer.toMillis() / Solo.delta().toMillis() - 2)
                .isCloseTo(deltas, within(0.1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAllowanceCoversALargeAncestorThatArrivesAfterItsViewAndTheNext(boolean isFinal) {
        TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo proposer = new Solo(chain, chain.leader(1)).start();
        proposer.step(new Input.Submitted(IntStream.range(0, 2)
                .mapToObj(chain::transaction)
                .map(Verified::trusted)
                .toList()));
        Block large = proposer.broadcast(Message.ProposalMessage.class)
                .get(0)
                .proposal()
                .block();
        Block child = chain.block(large, 2, 1_000);
        Solo solo = new Solo(chain, chain.leader(4)).start();
        int[] others = IntStream.range(0, 4).filter(other -> other != solo.self).toArray();

        solo.certify(isFinal ? Solo.finalizes(1, 0, large) : Solo.notarizes(1, 0, large), others)
                .certify(Solo.notarizes(2, 1, child), others)
                .from(others[0], new Message.BlockResponse(child, Optional.empty(), true))
                .from(others[0], new Message.BlockResponse(large, Optional.empty(), true))
                .step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(100)))));

        assertThat(solo.replica().holds(child.id())).isTrue();
        Duration leaderTimer = Objects.requireNonNull(solo.delays.get(new Timer.Leader(Solo.round(3))));
        assertThat((double) leaderTimer.toMillis() / Solo.delta().toMillis() - 2)
                .as("an empty block would have 2.5")
                .isCloseTo(3.2, within(0.1));
    }

    @Test
    void theAllowanceAfterANullificationCoversTheLargestBlock() {
        TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo solo = new Solo(chain, chain.leader(3)).start();

        solo.certify(Solo.nullifies(1), 0, 1, 2, 3)
                .step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));

        assertThat(solo.delays)
                .containsEntry(new Timer.Leader(Solo.round(2)), Solo.delta().multipliedBy(12 + 2));
    }

    @Test
    void aLeaderPassesOverANullifiedViewWhoseNotarizationIsRevealedToIt() {
        TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo leader = new Solo(chain, chain.leader(2)).start();
        int[] others =
                IntStream.range(0, 4).filter(other -> other != leader.self).toArray();
        leader.certify(Solo.nullifies(1), others)
                .certify(Solo.notarizes(1, 0, chain.block(chain.root, 1, 1_000)), others);

        leader.step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));

        assertThat(leader.sent(Message.ProposalMessage.class))
                .extracting(message -> message.proposal().block().header().parent())
                .containsOnly(chain.root.id());
    }

    @Test
    void aLeaderThatInheritsTheIndexOfTheLastBlocksProposerGetsTheAllowance() {
        TestChain chain = new TestChain(Duration.ofSeconds(1), 1, 1, 1, 1);
        List<Validator> validators = new ArrayList<>(chain.set.validators());
        Collections.rotate(validators, 1);
        ValidatorSet next = ValidatorSet.of(validators);
        Block last = LongStream.range(1_000, 1_100)
                .mapToObj(time -> chain.block(chain.root, new Epoch(1), chain.leader(1), time, next))
                .filter(block -> chain.schedule(block).leader(new View(1)).number() == chain.leader(1))
                .findFirst()
                .orElseThrow();
        Solo solo = new Solo(chain, (chain.leader(1) + 1) % 4);
        solo.hasKey = false;
        solo.application = new LogApplication(Map.of(new Epoch(2), next));

        solo.start()
                .propose(last, 1, 0)
                .certify(Solo.finalizes(1, 0, last), 0, 1, 2, 3)
                .step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));

        assertThat(solo.delays)
                .containsEntry(
                        new Timer.Leader(Round.of(2, 1)),
                        Solo.delta().multipliedBy(9).dividedBy(2));
    }

    @Test
    void theSearchesForTheLastBlockOfAnEpochAndTheFirstOfTheNextAddUp() {
        TestChain chain = new TestChain(Duration.ofSeconds(1), 1, 1, 1, 1);
        Block last = chain.block(chain.root, 1, 1_000);
        int leader = chain.schedule(last).leader(new View(1)).number();
        Block first = chain.block(last, new Epoch(2), leader, 1_000);
        Solo solo = new Solo(chain, (chain.leader(1) + 1) % 4);
        solo.hasKey = false;
        solo.start().propose(last, 1, 0).certify(Solo.finalizes(1, 0, last), 0, 1, 2, 3);

        solo.certify(VoteSubject.notarize(Round.of(2, 1), View.ZERO, first.id()), 0, 1, 2, 3)
                .from(0, new Message.BlockResponse(first, Optional.empty(), true))
                .step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));

        assertThat(solo.delays)
                .containsEntry(new Timer.Leader(Round.of(2, 2)), Solo.delta().multipliedBy(5 + 2));
    }

    @Test
    void aValidatorThatHasSkippedViewsShortensItsTimersWhenItLearnsThatTheyWereFinal() {
        TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Block block = chain.block(chain.root, 19, 1_000);
        Solo solo = new Solo(chain, chain.leader(22)).start();
        solo.certify(Solo.nullifies(20), 0, 1, 2, 3)
                .step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));
        Timer viewEnd = new Timer.ViewEnd(Solo.round(21));
        assertThat(solo.delays)
                .containsEntry(viewEnd, Solo.delta().multipliedBy(12).plusSeconds(30));

        solo.certify(Solo.finalizes(19, 0, block), 0, 1, 2, 3);

        assertThat(solo.delays).containsEntry(viewEnd, Solo.delta().multipliedBy(12 + 3));
    }
}
