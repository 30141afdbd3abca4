package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.NodeHistories;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Executed, restored and restarted nodes give the same verdict, work and roots for every block (ledger.md, Work). */
class HistoryIndependenceTest {
    private static final List<String> VOTERS = Poll.ids("a", "b", "c", "d");
    private static final int TOPICS = 300;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void stateIsHistoryIndependentForDecisionsAndValues(long seed) {
        BuiltInTestChain chain = RandomChain.fresh();
        chain.compareHistories(seed);
        for (RandomChain.Step step : RandomChain.steps(seed, 120)) {
            chain.block(step.time(), step.transactions());
        }
    }

    /** Hundreds of decisions open, get votes, expire and are pruned at once, while the replay window moves on. */
    @Test
    @Tag("full")
    void stateIsHistoryIndependentForFullBlocksReplaysAndBacklogs() {
        fullBlocks(1, 6);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    @Tag("nightly-searches")
    void forMoreFullBlocks(long seed) {
        fullBlocks(seed, 12);
    }

    private static void fullBlocks(long seed, int blocks) {
        Random random = new Random(seed);
        BuiltInTestChain chain =
                new BuiltInTestChain(new BuiltInSettings(10_000, 10, 1 << 30, Duration.ZERO, List.of()));
        chain.register(VOTERS);
        NodeHistories nodes = new NodeHistories(chain.ledger(), MemoryState.of(chain.entries()), seed);
        int full = 0;
        for (int block = 0; block < blocks; block++) {
            // Before each pruning, all deadlines pass.
            BlockTime time = chain.time().plus(Duration.ofMinutes(block % 5 == 4 ? 75 : 5));
            List<Transaction> pending = new ArrayList<>();
            for (Operation operation : operations(random, block, time)) {
                PublicKey sender = operation.call() instanceof QuorumProto.Call call && call.hasVote()
                        ? BuiltInTestChain.keyOf(call.getVote().getInstanceId())
                        : ANNA;
                pending.add(chain.transaction(sender, time.plus(Duration.ofMinutes(random.nextInt(20))), operation));
            }
            BlockContext context = chain.context(time);
            Execution proposed = nodes.propose(context, pending);
            List<Transaction> taken = pending.subList(0, proposed.results().size());
            if (taken.size() < pending.size()) {
                full++;
                assertThat(nodes.execute(context, pending.subList(0, taken.size() + 1)))
                        .isInstanceOf(Outcome.Invalid.class);
            }
            assertThat(NodeHistories.agreed(nodes.execute(context, taken))).isEqualTo(NodeHistories.agreed(proposed));
            chain.block(time, taken);
            assertThat(nodes.execute(chain.context(time), taken.subList(0, 1))).isInstanceOf(Outcome.Invalid.class);
        }
        assertThat(full).as("full blocks").isPositive();
    }

    private static List<Operation> operations(Random random, int block, BlockTime time) {
        List<Operation> operations = new ArrayList<>();
        for (int number = 0; number < TOPICS; number++) {
            String topic = "anna/" + block / 5 + "." + number;
            switch (block % 5) {
                case 0 -> operations.add(QuorumCalls.open(topic, rules(random, time)));
                case 4 -> operations.add(QuorumCalls.prune(topic));
                default ->
                    VOTERS.stream()
                            .filter(id -> random.nextInt(4) > 0)
                            .forEach(id -> operations.add(QuorumCalls.vote(
                                    id,
                                    topic,
                                    String.valueOf(random.nextInt(3)).repeat(QuorumCalls.MAX_VOTE_BYTES),
                                    Optional.empty())));
            }
        }
        Collections.shuffle(operations, random);
        return operations;
    }

    private static DecisionRules rules(Random random, BlockTime time) {
        BallotRule ballot = new BallotRule.Open(Optional.of(time.plus(Duration.ofMinutes(4L + random.nextInt(60)))));
        return switch (random.nextInt(4)) {
            case 0 -> Poll.rules(new Electorate.Listed(VOTERS), QuorumKind.SUPERMAJORITY, ballot);
            case 1 ->
                Poll.rules(
                        new Electorate.Grouped(List.of(VOTERS.subList(0, 2), VOTERS.subList(2, 4)), 2, 1),
                        QuorumKind.GROUPS,
                        ballot);
            default -> Poll.rules(new Electorate.Open(9), QuorumKind.PLURALITY, ballot);
        };
    }
}
