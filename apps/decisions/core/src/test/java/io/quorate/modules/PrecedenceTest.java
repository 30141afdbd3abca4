package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.BuiltInTestChain.BEN;
import static io.quorate.modules.Poll.listed;
import static io.quorate.modules.Poll.nonce;
import static io.quorate.modules.Poll.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * ledger.md, Decisions: codes have a fixed order of precedence. Each operation is tried with every single fault and
 * with every possible pair of faults. The result must be the code that comes first in {@link FailureCode}.
 */
@Tag("full")
class PrecedenceTest {
    private static final PublicKey ALICE = BuiltInTestChain.operator("alice");
    private static final BuiltInSettings LIMITS =
            new BuiltInSettings(40, 100, 20_000, Duration.ofMinutes(5), List.of());
    private static final long HUGE = 1L << 60;

    /** The parts of an operation. It is valid until a fault changes a part. */
    private static final class Attempt {
        private final State state = new State();
        /** Empty for the key of the instance, or for an operator key if that is not registered. */
        private Optional<PublicKey> sender = Optional.empty();

        private String instance = "anna/b";
        private String topic = "";
        private Optional<Integer> total = Optional.empty();
        private String value = "v";
        private Electorate electorate = listed("a", "b");
        private Weighting weighting = Weighting.EQUAL;
        private BallotRule ballot = BallotRule.withoutDeadline();

        PublicKey sender() {
            return sender.orElse(instance.equals("anna/ghost") ? ANNA : BuiltInTestChain.keyOf(instance));
        }
    }

    /** A fault changes one part. Two faults can be combined if they change different parts. */
    private record Fault(FailureCode code, String part, Consumer<Attempt> how) {}

    /**
     * A chain at second 1,000 with decisions in every status. They and the instances a, b, ... are anna's, and
     * x and y belong to a validator with a large stake. The instances a, b, c and d are listed, and a has voted or
     * committed on every decision.
     */
    private static final class State {
        private final BuiltInTestChain chain = new BuiltInTestChain(LIMITS, HUGE, 3, 3);
        private final BlockTime start = chain.time();

        State() {
            chain.register(Poll.ids("a", "b", "c", "d", "e", "alice/x", "alice/y"));
            open("open", BallotRule.withoutDeadline());
            open("closed", BallotRule.withoutDeadline());
            open("expired", new BallotRule.Open(Optional.of(at(500))));
            open("committing", secret(2_000, 3_000));
            open("revealing", secret(500, 3_000));
            open("tallied", secret(500, 600));
            chain.succeed(ANNA, QuorumCalls.open("anna/full", ofTwo(secret(2_000, 3_000))));
            chain.succeed(ANNA, QuorumCalls.open("anna/pruned", DecisionRules.ofFirst(1)));
            chain.cast(vote("a", "open"), vote("a", "closed"), vote("b", "closed"), vote("d", "closed"));
            chain.cast(vote("a", "pruned"), vote("a", "expired"));
            for (String topic : List.of("committing", "revealing", "tallied", "full")) {
                chain.cast(commit("a", topic), commit("c", topic));
            }
            for (String topic : List.of("revealing", "tallied")) {
                chain.cast(commit("b", topic));
            }
            chain.nextAt(at(510));
            chain.cast(reveal("a", "revealing"), reveal("a", "tallied"));
            chain.nextAt(at(900));
            chain.succeed(
                    ANNA, QuorumCalls.open("anna/fresh", DecisionRules.ofFirst(1)), QuorumCalls.prune("anna/pruned"));
            chain.cast(vote("a", "fresh"));
            chain.nextAt(at(1_000));
        }

        BlockTime at(int seconds) {
            return start.plus(Duration.ofSeconds(seconds));
        }

        BallotRule secret(int commits, int reveals) {
            return new BallotRule.Secret(at(commits), at(reveals));
        }

        private void open(String topic, BallotRule ballot) {
            chain.succeed(ANNA, QuorumCalls.open("anna/" + topic, rulesWith(ballot)));
        }

        /** Uses up anna's limit of bytes. */
        void fill() {
            QuorumProto.Usage used = new TableReader(chain.state()).getOrDefault(QuorumTables.USAGE, "anna");
            // Only the quota is tested here, so the usage is set rather than spent.
            chain.plant(state -> state.put(
                    TableKeys.of(QuorumTables.USAGE, "anna"),
                    used.toBuilder().setBytes(LIMITS.bytes()).build().toByteArray()));
        }

        /** Uses up anna's limit of open decisions. */
        void openAll() {
            for (long i = 0; chain.queries().usage("anna").openDecisions() < LIMITS.openDecisions(); i++) {
                chain.succeed(ANNA, QuorumCalls.open("anna/many" + i, DecisionRules.ofFirst(3)));
            }
        }
    }

    private static DecisionRules rulesWith(BallotRule ballot) {
        return rules(listed("a", "b", "c", "d"), QuorumKind.PLURALITY, ballot);
    }

    private static DecisionRules ofTwo(BallotRule ballot) {
        return rules(new Electorate.Open(2), QuorumKind.PLURALITY, ballot);
    }

    private static Operation vote(String instance, String topic) {
        return QuorumCalls.vote(Poll.id(instance), Poll.id(topic), "v", Optional.empty());
    }

    private static Operation commit(String instance, String topic) {
        return QuorumCalls.commit(
                Poll.id(instance),
                Poll.id(topic),
                Commitment.of(BuiltInTestChain.ID, Poll.id(topic), Poll.id(instance), "v", nonce(instance)));
    }

    private static Operation reveal(String instance, String topic) {
        return QuorumCalls.reveal(Poll.id(instance), Poll.id(topic), "v", nonce(instance));
    }

    private static Fault topic(FailureCode code, String topic) {
        return new Fault(code, "topic", attempt -> attempt.topic = Poll.id(topic));
    }

    private static Fault instance(FailureCode code, String instance) {
        return new Fault(code, "instance", attempt -> attempt.instance = Poll.id(instance));
    }

    private static final Fault NOT_REGISTERED = instance(FailureCode.NOT_REGISTERED, "ghost");
    private static final Fault NOT_OWNER =
            new Fault(FailureCode.NOT_OWNER, "sender", attempt -> attempt.sender = Optional.of(BEN));
    private static final Fault ALREADY_VOTED = instance(FailureCode.ALREADY_VOTED, "a");
    private static final Fault STATE_QUOTA =
            new Fault(FailureCode.STATE_QUOTA_EXCEEDED, "bytes", attempt -> attempt.state.fill());
    private static final Fault TOO_MANY_OPEN =
            new Fault(FailureCode.TOO_MANY_OPEN_DECISIONS, "decisions", attempt -> attempt.state.openAll());

    @TestFactory
    Stream<DynamicTest> castVote() {
        List<Fault> faults = List.of(
                NOT_REGISTERED,
                NOT_OWNER,
                new Fault(FailureCode.INVALID_TOTAL, "total", attempt -> attempt.total = Optional.of(0)),
                new Fault(FailureCode.RULES_MISMATCH, "total", attempt -> attempt.total = Optional.of(7)),
                topic(FailureCode.RULES_MISMATCH, "committing"),
                topic(FailureCode.DECISION_CLOSED, "closed"),
                topic(FailureCode.DECISION_CLOSED, "expired"),
                instance(FailureCode.NOT_IN_ELECTORATE, "e"),
                ALREADY_VOTED,
                STATE_QUOTA);
        return pairs(
                faults,
                "open",
                attempt -> QuorumCalls.vote(attempt.instance, attempt.topic, attempt.value, attempt.total));
    }

    @TestFactory
    Stream<DynamicTest> castVoteThatOpens() {
        return pairs(
                List.of(NOT_REGISTERED, NOT_OWNER, TOO_MANY_OPEN, STATE_QUOTA),
                "new",
                attempt -> QuorumCalls.vote(attempt.instance, attempt.topic, attempt.value, attempt.total));
    }

    @TestFactory
    Stream<DynamicTest> openDecision() {
        List<Fault> faults = List.of(
                new Fault(FailureCode.NOT_REGISTERED, "list", attempt -> attempt.electorate = listed("a", "ghost")),
                topic(FailureCode.RULES_MISMATCH, "open"),
                topic(FailureCode.RULES_MISMATCH, "closed"),
                new Fault(
                        FailureCode.DEADLINE_PASSED,
                        "ballot",
                        attempt -> attempt.ballot = attempt.state.secret(1_000, 2_000)),
                new Fault(FailureCode.NO_WEIGHT, "list", attempt -> attempt.weighting = Weighting.EFFECTIVE),
                new Fault(FailureCode.SHARED_WEIGHT, "list", attempt -> {
                    attempt.electorate = listed("alice/x", "alice/y");
                    attempt.weighting = Weighting.STAKE;
                }),
                TOO_MANY_OPEN,
                STATE_QUOTA);
        return pairs(
                faults,
                "new",
                attempt -> QuorumCalls.open(
                        attempt.topic,
                        new DecisionRules(
                                attempt.electorate, QuorumKind.PLURALITY, attempt.weighting, attempt.ballot)));
    }

    @TestFactory
    Stream<DynamicTest> openDecisionAgain() {
        List<Fault> faults = List.of(
                new Fault(FailureCode.RULES_MISMATCH, "ballot", attempt -> attempt.ballot = attempt.state.secret(1, 2)),
                topic(FailureCode.DECISION_CLOSED, "closed"),
                topic(FailureCode.ALREADY_OPENED, "open"),
                TOO_MANY_OPEN,
                STATE_QUOTA);
        return pairs(faults, "open", attempt -> QuorumCalls.open(attempt.topic, rulesWith(attempt.ballot)))
                .filter(test -> test.getDisplayName().contains("CLOSED")
                        || test.getDisplayName().contains("ALREADY_OPENED"));
    }

    @Test
    void openDecisionAgainWithDeadlinesThatHavePassed() {
        State state = new State();
        assertThat(state.chain.fail(
                        ANNA,
                        QuorumCalls.open("anna/expired", rulesWith(new BallotRule.Open(Optional.of(state.at(500)))))))
                .isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(state.chain.fail(ANNA, QuorumCalls.open("anna/revealing", rulesWith(state.secret(500, 3_000)))))
                .isEqualTo(FailureCode.ALREADY_OPENED);
    }

    @TestFactory
    Stream<DynamicTest> commitBallot() {
        List<Fault> faults = List.of(
                NOT_REGISTERED,
                NOT_OWNER,
                topic(FailureCode.NO_SUCH_DECISION, "none"),
                topic(FailureCode.RULES_MISMATCH, "open"),
                topic(FailureCode.RULES_MISMATCH, "closed"),
                topic(FailureCode.DECISION_CLOSED, "tallied"),
                topic(FailureCode.TOO_LATE, "revealing"),
                instance(FailureCode.NOT_IN_ELECTORATE, "e"),
                ALREADY_VOTED,
                topic(FailureCode.ELECTORATE_FULL, "full"),
                STATE_QUOTA);
        return pairs(faults, "committing", attempt -> commit(attempt.instance, attempt.topic))
                // The full decision has an open electorate, so nobody can be missing on its list.
                .filter(test -> !test.getDisplayName().equals("NOT_IN_ELECTORATE and ELECTORATE_FULL"));
    }

    @TestFactory
    Stream<DynamicTest> revealBallot() {
        List<Fault> faults = List.of(
                NOT_REGISTERED,
                NOT_OWNER,
                topic(FailureCode.NO_SUCH_DECISION, "none"),
                topic(FailureCode.RULES_MISMATCH, "open"),
                topic(FailureCode.RULES_MISMATCH, "closed"),
                topic(FailureCode.DECISION_CLOSED, "tallied"),
                topic(FailureCode.TOO_EARLY, "committing"),
                instance(FailureCode.NO_COMMITMENT, "d"),
                instance(FailureCode.NO_COMMITMENT, "e"),
                ALREADY_VOTED,
                new Fault(FailureCode.INVALID_REVEAL, "value", attempt -> attempt.value = "w"),
                STATE_QUOTA);
        return pairs(
                faults,
                "revealing",
                attempt -> QuorumCalls.reveal(attempt.instance, attempt.topic, attempt.value, nonce(attempt.instance)));
    }

    @TestFactory
    Stream<DynamicTest> pruneDecision() {
        List<Fault> faults = List.of(
                new Fault(FailureCode.NOT_OWNER, "sender", attempt -> attempt.sender = Optional.of(ALICE)),
                topic(FailureCode.NO_SUCH_DECISION, "none"),
                topic(FailureCode.ALREADY_PRUNED, "pruned"),
                topic(FailureCode.TOO_EARLY, "open"),
                topic(FailureCode.TOO_EARLY, "committing"),
                topic(FailureCode.TOO_EARLY, "fresh"));
        return pairs(faults, "closed", attempt -> QuorumCalls.prune(attempt.topic))
                // A missing decision has no owner.
                .filter(test -> !test.getDisplayName().equals("NOT_OWNER and NO_SUCH_DECISION"));
    }

    private static Stream<DynamicTest> pairs(List<Fault> faults, String topic, Function<Attempt, Operation> operation) {
        List<DynamicTest> tests = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            for (int j = i; j < faults.size(); j++) {
                Fault first = faults.get(i);
                Fault second = faults.get(j);
                boolean alone = i == j;
                if (!alone && first.part().equals(second.part())) {
                    continue;
                }
                String name = alone ? first.code().name() : first.code() + " and " + second.code();
                tests.add(DynamicTest.dynamicTest(name, () -> {
                    Attempt attempt = attempt(topic);
                    first.how().accept(attempt);
                    if (!alone) {
                        second.how().accept(attempt);
                    }
                    FailureCode expected = first.code().compareTo(second.code()) <= 0 ? first.code() : second.code();
                    assertThat(attempt.state.chain.fail(attempt.sender(), operation.apply(attempt)))
                            .isEqualTo(expected);
                }));
            }
        }
        return tests.stream();
    }

    @Test
    void theOrderMatchesTheDocumentation() throws IOException {
        Pattern line = Pattern.compile("[0-9]+\\. `([A-Z_]+)`.*");
        List<String> documented = Files.readAllLines(Path.of("../../../docs/spec/ledger.md")).stream()
                .map(line::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .toList();
        assertThat(documented)
                .containsExactlyElementsOf(
                        Stream.of(FailureCode.values()).map(Enum::name).toList());
    }

    @Test
    void operationsWithoutAFaultSucceed() {
        BuiltInTestChain chain = new State().chain;
        chain.cast(vote("b", "open"));
        chain.cast(vote("b", "new"));
        chain.succeed(ANNA, QuorumCalls.open("anna/newer", rules(listed("a", "b"), QuorumKind.PLURALITY)));
        chain.cast(commit("b", "committing"));
        chain.cast(reveal("b", "revealing"));
        chain.succeed(ANNA, QuorumCalls.prune("anna/closed"));
    }

    private static Attempt attempt(String topic) {
        Attempt attempt = new Attempt();
        attempt.topic = Poll.id(topic);

        return attempt;
    }
}
