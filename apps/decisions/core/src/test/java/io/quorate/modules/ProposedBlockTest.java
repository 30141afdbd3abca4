package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.Chain;
import io.quorate.chain.module.Operation;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class ProposedBlockTest {
    private final BuiltInTestChain chain = BuiltInTestChain.fresh();

    @Test
    void leaderEndsItsBlockBeforeTheResultsOfVotesGrowTooLarge() {
        List<Transaction> deciding = secondVotes("x".repeat(QuorumCalls.MAX_VOTE_BYTES));

        Execution proposed = propose(deciding);

        assertThat(proposed.footprint()).isLessThan(24L << 20);
        List<TransactionResult> checked =
                chain.block(chain.time(), deciding.subList(0, proposed.results().size()));
        assertThat(checked).isNotEmpty().hasOnlyElementsOfType(TransactionResult.Ok.class);
        assertThat(proposed.stateRoot()).isEqualTo(chain.root());
    }

    @Test
    void blockWhoseVotesHaveTooLargeResultsIsInvalid() {
        List<Transaction> deciding = secondVotes("x".repeat(QuorumCalls.MAX_VOTE_BYTES));

        assertThat(chain.ledger().execute(chain.state(), next(), deciding))
                .isInstanceOfSatisfying(
                        Outcome.Invalid.class,
                        invalid -> assertThat(invalid.rejection().code())
                                .isEqualTo(BlockDefect.BLOCK_WORK_EXCEEDED.name()));
    }

    @Test
    void stackOverflowIsNotRecordedAsAResultAndDoesNotStopTheNode() {
        Outcome outcome = new GuardedApplication(chain.ledger())
                .execute(
                        MerkleState.of(
                                key -> {
                                    throw new StackOverflowError();
                                },
                                Bucket.EMPTY),
                        next(),
                        List.of());

        assertThat(outcome).isInstanceOf(Outcome.Invalid.class);
    }

    @Test
    void ordinaryVotesAllFit() {
        List<Transaction> deciding = secondVotes("x").subList(0, 1_900);

        assertThat(propose(deciding).results()).hasSameSizeAs(deciding);
    }

    @Test
    void aLongQueueOfPrunedDecisionsLeavesRoomForTransactions() {
        List<String> electors = IntStream.range(1_000, 2_000)
                .mapToObj(i -> "anna/" + "e".repeat(51) + i)
                .toList();
        chain.register(electors);
        BlockTime deadline = chain.time().plus(Duration.ofHours(1));
        DecisionRules rules = Poll.rules(
                new Electorate.Listed(electors), QuorumKind.PLURALITY, new BallotRule.Open(Optional.of(deadline)));
        List<String> topics =
                IntStream.range(0, 100).mapToObj(i -> "anna/t" + i).toList();
        topics.forEach(topic -> chain.succeed(ANNA, QuorumCalls.open(topic, rules)));
        chain.block(deadline.plus(Duration.ofSeconds(1)), List.of());
        chain.nextAt(deadline.plus(BuiltInSettings.DEFAULT.retention().plusHours(1)));
        chain.block();
        chain.succeed(ANNA, topics.stream().map(QuorumCalls::prune).toArray(Operation[]::new));

        Execution proposed = propose(votes(electors.get(0), "x"));

        assertThat(proposed.results()).hasSizeGreaterThan(500);
        assertThat(proposed.work()).isBetween(Chain.MAX_BLOCK_WORK, Chain.MAX_BLOCK_WORK * 5 / 4);
        assertThat(propose(List.of()).work()).isLessThan(Chain.MAX_BLOCK_WORK / 4);
    }

    private List<Transaction> secondVotes(String firstValue) {
        chain.register("anna/a", "anna/b");
        List<Transaction> first = votes("anna/a", firstValue);
        for (int from = 0; from < first.size(); from += 500) {
            chain.block(chain.time(), first.subList(from, from + 500));
        }
        return votes("anna/b", "y");
    }

    private List<Transaction> votes(String instance, String value) {
        return IntStream.range(0, 2_000)
                .mapToObj(i -> chain.ofVoter(QuorumCalls.vote(instance, "anna/d" + i, value, Optional.empty())))
                .toList();
    }

    private Execution propose(List<Transaction> transactions) {
        return (Execution) new GuardedApplication(chain.ledger())
                .propose(chain.state(), next(), transactions, () -> Long.MAX_VALUE);
    }

    private BlockContext next() {
        return chain.context(chain.time());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderEndsItsBlockBeforeItHasReadManyElectors(boolean failing) {
        List<String> electors =
                IntStream.range(0, 1_000).mapToObj(i -> "anna/e" + i).toList();
        chain.register(electors);
        DecisionRules rules = Poll.rules(new Electorate.Listed(electors), QuorumKind.PLURALITY);
        List<Transaction> openings = IntStream.range(0, 100)
                .mapToObj(i -> chain.transaction(
                        ANNA,
                        QuorumCalls.open("anna/t" + i, rules),
                        failing ? QuorumCalls.prune("none") : KvCalls.put("anna/k", Bytes.ofText("v"))))
                .toList();

        List<TransactionResult> results = propose(openings).results();

        assertThat(results).hasSizeBetween(5, 20);
        assertThat(results)
                .hasOnlyElementsOfType(failing ? TransactionResult.Failed.class : TransactionResult.Ok.class);
    }
}
