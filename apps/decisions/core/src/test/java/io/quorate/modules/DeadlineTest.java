package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.Poll.listed;
import static io.quorate.modules.Poll.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision.Closing;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumEvents;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** ledger.md, Decisions: deadlines. */
class DeadlineTest {
    /** The number of decisions that a block closes at most. */
    private static final int CLOSINGS = 100;

    private static final Electorate THREE = listed("a", "b", "c");

    @Test
    void votesCountOnlyBeforeTheDeadline() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(rules(THREE, QuorumKind.PLURALITY, poll.until(100)));

        poll.then(99).vote("a=soup");
        poll.then(100);
        assertThat(poll.refusedVote("b", "soup")).isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(poll.view().status()).isEqualTo(Status.EXPIRED);
        assertThat(poll.view().result()).isEmpty();
        assertThat(poll.view().votes()).hasSize(1);
    }

    @Test
    void aResultIsNotChangedByTheDeadline() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(rules(THREE, QuorumKind.PLURALITY, poll.until(100)));
        poll.vote("a=soup b=stew");

        poll.then(100).chain.block();
        assertThat(poll.view().status()).isEqualTo(Status.DECIDED);
        assertThat(poll.view().result()).contains("soup");
        assertThat(poll.chain.events(QuorumEvents.DECISION_CLOSED)).isEmpty();
    }

    @Test
    void anUndecidedSupermajorityExpires() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(rules(THREE, QuorumKind.SUPERMAJORITY, poll.until(100)));
        poll.vote("a=soup b=stew");

        poll.then(100).chain.block();
        assertThat(poll.view().status()).isEqualTo(Status.EXPIRED);
    }

    /** Deadlines are evaluated when a decision is read. */
    @Test
    void aQueryShowsTheExpiryBeforeABlockRecordsIt() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(rules(THREE, QuorumKind.PLURALITY, poll.until(100)));

        assertThat(poll.viewAt(99).status()).isEqualTo(Status.OPEN);
        assertThat(poll.viewAt(100).status()).isEqualTo(Status.EXPIRED);
        assertThat(poll.viewAt(100).closing()).isEmpty();
        assertThat(poll.chain
                        .queries()
                        .latestDecisions(poll.at(100), 0, 1)
                        .get(0)
                        .status())
                .isEqualTo(Status.EXPIRED);
    }

    @Test
    void theFirstBlockAfterTheDeadlineClosesTheDecision() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(rules(THREE, QuorumKind.PLURALITY, poll.until(100)));

        poll.then(250).chain.block();

        assertThat(poll.view().closing()).contains(new Closing(Status.EXPIRED, poll.chain.height(), poll.at(250)));
        assertThat(poll.chain.events(QuorumEvents.DECISION_CLOSED))
                .containsExactly(new Event(
                        QuorumEvents.DECISION_CLOSED,
                        new TreeMap<>(Map.of(
                                "decision", "anna/lunch", "status", "EXPIRED", "voteCount", "0", "quorum", "2"))));
        assertThat(poll.chain.queries().usage("anna").openDecisions()).isZero();
    }

    @Test
    void aDeadlineMustBeAfterTheTimeOfTheOpeningBlock() {
        Poll poll = Poll.of("a", "b", "c");

        for (BallotRule passed :
                List.of(poll.until(99), poll.until(100), poll.secret(99, 200), poll.secret(100, 200))) {
            Poll fresh = Poll.of("a", "b", "c");
            assertThat(fresh.then(100).refusedOpen(rules(THREE, QuorumKind.PLURALITY, passed)))
                    .isEqualTo(FailureCode.DEADLINE_PASSED);
        }
        poll.then(100).open(rules(THREE, QuorumKind.PLURALITY, poll.until(101)));
    }

    /**
     * A block records at most 100 closings and emits their events. Queries and votes treat the others as closed, too.
     */
    @Test
    void blockClosesAtMostAHundredOverdueDecisions() {
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        chain.register("anna/late");
        int decisions = 2 * CLOSINGS + 1;
        openUntil(chain, "anna/t", decisions, 1_000);

        chain.nextAt(chain.time().plus(Duration.ofSeconds(2_000)));
        Operation touch = QuorumCalls.vote("anna/late", "anna/t" + (decisions - 1), "v", Optional.empty());
        assertThat(chain.refused(touch)).as("the last of them").isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(chain.events(QuorumEvents.DECISION_CLOSED)).hasSize(CLOSINGS);
        assertThat(chain.queries().usage("anna").openDecisions()).isEqualTo(decisions - CLOSINGS);
        assertThat(chain.decision("anna/t" + (decisions - 1)).orElseThrow().status())
                .isEqualTo(Status.EXPIRED);
        chain.block();
        assertThat(chain.events(QuorumEvents.DECISION_CLOSED)).hasSize(2 * CLOSINGS);
        chain.block();
        chain.block();
        assertThat(chain.events(QuorumEvents.DECISION_CLOSED))
                .extracting(event -> event.fields().get("decision"))
                .as("each once, in their order")
                .containsExactlyElementsOf(names("anna/t", decisions));
        assertThat(chain.queries().usage("anna").openDecisions()).isZero();
    }

    /**
     * The opener may prune an overdue decision before a block has closed it. The pruning closes it, and emits the event
     * once.
     */
    @Test
    void anOverdueDecisionIsClosedByItsPruning() {
        BuiltInTestChain chain =
                new BuiltInTestChain(new BuiltInSettings(10_000, 10, 1 << 20, Duration.ofSeconds(1_000), List.of()));
        BlockTime start = chain.time();
        int decisions = CLOSINGS + 2;
        openUntil(chain, "anna/t", decisions, 1_000);
        Operation last = QuorumCalls.prune("anna/t" + (decisions - 1));

        chain.nextAt(start.plus(Duration.ofSeconds(1_000 + 1_000)));
        assertThat(chain.succeed(ANNA, last))
                .isEqualTo(QuorumProto.Result.newBuilder()
                        .setPruned("anna/t" + (decisions - 1))
                        .build());
        assertThat(chain.decision("anna/t" + (decisions - 1)).orElseThrow().closing())
                .contains(new Closing(Status.EXPIRED, chain.height(), chain.time()));
        assertThat(chain.events(QuorumEvents.DECISION_CLOSED)).hasSize(CLOSINGS + 1);
        assertThat(chain.queries().usage("anna").openDecisions()).isEqualTo(1);
        chain.block();
        chain.block();
        assertThat(chain.events(QuorumEvents.DECISION_CLOSED))
                .extracting(event -> event.fields().get("decision"))
                .as("each once")
                .containsExactlyInAnyOrderElementsOf(names("anna/t", decisions));
        assertThat(chain.queries().usage("anna").openDecisions()).isZero();
    }

    /** A decision that a block closes late can be pruned at the same time as the others. */
    @Test
    void theRetentionRunsFromTheDeadline() {
        BuiltInTestChain chain =
                new BuiltInTestChain(new BuiltInSettings(10_000, 10, 1 << 20, Duration.ofSeconds(50), List.of()));
        BlockTime start = chain.time();
        openUntil(chain, "anna/t", CLOSINGS + 1, 100);
        Operation first = QuorumCalls.prune("anna/t0");
        Operation last = QuorumCalls.prune("anna/t" + CLOSINGS);

        chain.nextAt(start.plus(Duration.ofSeconds(149)));
        assertThat(chain.fail(ANNA, first)).isEqualTo(FailureCode.TOO_EARLY);
        chain.nextAt(start.plus(Duration.ofSeconds(150)));
        chain.succeed(ANNA, first, last);
    }

    /** If a transaction fails after a pruning, the decision is closed later by a block. */
    @Test
    void aFailedPruningDoesNotCloseTheDecision() {
        BuiltInTestChain chain =
                new BuiltInTestChain(new BuiltInSettings(10_000, 10, 1 << 20, Duration.ZERO, List.of()));
        int decisions = CLOSINGS + 1;
        openUntil(chain, "anna/t", decisions, 100);
        Operation prune = QuorumCalls.prune("anna/t" + (decisions - 1));

        chain.nextAt(chain.time().plus(Duration.ofSeconds(200)));
        assertThat(chain.fail(ANNA, prune, prune)).isEqualTo(FailureCode.ALREADY_PRUNED);
        assertThat(chain.events(QuorumEvents.DECISION_CLOSED)).hasSize(CLOSINGS);
        chain.succeed(ANNA, prune);
        assertThat(chain.events(QuorumEvents.DECISION_CLOSED)).hasSize(decisions);
        assertThat(chain.queries().usage("anna").openDecisions()).isZero();
    }

    @Test
    void decidedDecisionsDoNotCountTowardsTheLimitOfClosingsPerBlock() {
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        chain.register("anna/a");
        openUntil(chain, "anna/decided", 1_500, 1_000);
        openUntil(chain, "anna/open", 70, 1_000);
        for (int from = 0; from < 1_500; from += 250) {
            List<Operation> votes = new ArrayList<>();
            for (String topic : names("anna/decided", 1_500).subList(from, from + 250)) {
                votes.add(QuorumCalls.vote("anna/a", topic, "v", Optional.empty()));
            }
            chain.cast(votes.toArray(Operation[]::new));
        }
        chain.nextAt(chain.time().plus(Duration.ofSeconds(2_000)));
        chain.block();
        assertThat(chain.events(QuorumEvents.DECISION_CLOSED)).hasSize(70);
    }

    /** A failed transaction leaves no entry in the queue of deadlines for the decision that it would have opened. */
    @Test
    void aTransactionThatFailsLeavesNoDeadline() {
        Poll poll = Poll.of("a", "b");
        Operation open = QuorumCalls.open(Poll.TOPIC, rules(listed("a"), QuorumKind.PLURALITY, poll.until(100)));

        assertThat(poll.chain.fail(BuiltInTestChain.keyOf("anna/a"), open, Poll.cast("a", "x"), Poll.cast("a", "x")))
                .isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(poll.chain.decision(Poll.TOPIC)).isEmpty();
        assertThat(poll.chain.queries().usage("anna").openDecisions()).isZero();
        assertThat(poll.chain.events()).isEmpty();
        poll.then(100).chain.block();
        assertThat(poll.chain.events()).isEmpty();
    }

    private static void openUntil(BuiltInTestChain chain, String prefix, int count, int seconds) {
        List<Operation> operations = new ArrayList<>();
        BallotRule rule = new BallotRule.Open(Optional.of(chain.time().plus(Duration.ofSeconds(seconds))));
        for (String topic : names(prefix, count)) {
            DecisionRules rules = rules(new Electorate.Open(1), QuorumKind.PLURALITY, rule);
            operations.add(QuorumCalls.open(topic, rules));
        }
        List<Transaction> transactions = new ArrayList<>();
        for (int from = 0; from < count; from += 256) {
            transactions.add(chain.transaction(
                    ANNA, operations.subList(from, Math.min(count, from + 256)).toArray(Operation[]::new)));
        }
        chain.block(transactions.toArray(Transaction[]::new));
    }

    private static List<String> names(String prefix, int count) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            names.add(prefix + i);
        }
        return names;
    }
}
