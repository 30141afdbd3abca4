package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks the cost of operations as the number of entries that they read and write. This detects more expensive
 * operations independently of the speed of the machine.
 */
class WorkTest {
    private static final DecisionRules LISTED = new DecisionRules(
            Poll.listed("a", "b", "c", "d"),
            QuorumKind.SUPERMAJORITY,
            Weighting.EQUAL,
            new BallotRule.Open(Optional.of(new BlockTime(Long.MAX_VALUE))));

    private final BuiltInTestChain chain = BuiltInTestChain.fresh().register(Poll.ids("a", "b", "c", "d"));

    /** The number of entries that operations use, without those of an empty block and of a transaction itself. */
    private record Work(int leaves, int derived, int read) {}

    private Work work(Operation operation) {
        PublicKey sender = operation.call() instanceof QuorumProto.Call call && call.hasOpen()
                ? ANNA
                : chain.ofVoter(operation).sender();
        Work none = execute(sender, List.of(new byte[] {99}));
        Work all = execute(sender, List.of(operation.encode()));
        return new Work(all.leaves - none.leaves, all.derived - none.derived, all.read - none.read);
    }

    private Work execute(PublicKey sender, List<byte[]> operations) {
        TreeSet<StateKey> read = new TreeSet<>();
        ReadableState state = chain.state();
        ReadableState counting = key -> {
            read.add(key);
            return state.get(key);
        };
        BlockContext context = chain.context(new BlockTime(chain.time().millis() + 1_000));
        BlockTime expiry = chain.time().plus(BuiltInTestChain.MINUTE);
        Execution execution = (Execution) chain.ledger()
                .execute(
                        MerkleState.of(counting, chain.state().readTree(tree -> tree)),
                        context,
                        List.of(chain.transactionOf(sender, expiry, operations)));
        List<StateKey> written = execution.changes().entries().keySet().stream().toList();

        int leaves = (int) written.stream().filter(StateKey::isProven).count();
        return new Work(leaves, written.size() - leaves, read.size());
    }

    @Test
    void aVoteWritesThreeLeavesWhateverTheNumberOfVotes() {
        chain.cast(vote("a", Optional.of(9)));

        // Leaves: the decision, the vote and the sender's usage.
        Work second = work(vote("b", Optional.empty()));
        assertThat(second).isEqualTo(new Work(3, 0, 4));
        chain.cast(vote("b", Optional.empty()), vote("c", Optional.empty()));
        assertThat(work(vote("d", Optional.empty()))).isEqualTo(second);
    }

    @Test
    void aVoteInAListedElectorateReadsOneMoreEntry() {
        chain.succeed(ANNA, QuorumCalls.open("anna/t", LISTED));

        assertThat(work(vote("b", Optional.empty()))).isEqualTo(new Work(3, 0, 4));
    }

    @Test
    void commitAndRevealWriteThreeLeavesEach() {
        BlockTime commits = new BlockTime(chain.time().millis() + 10_000);
        chain.succeed(
                ANNA,
                QuorumCalls.open(
                        "anna/t",
                        new DecisionRules(
                                new Electorate.Open(3),
                                QuorumKind.PLURALITY,
                                Weighting.EQUAL,
                                new BallotRule.Secret(commits, new BlockTime(Long.MAX_VALUE)))));
        Bytes nonce = Bytes.of(new byte[32]);
        Hash commitment = Commitment.of(BuiltInTestChain.ID, "anna/t", "anna/a", "v", nonce);
        Operation commit = QuorumCalls.commit("anna/a", "anna/t", commitment);
        assertThat(work(commit)).isEqualTo(new Work(3, 0, 3));

        chain.cast(commit, QuorumCalls.commit("anna/b", "anna/t", commitment));
        chain.nextAt(commits);
        chain.block();
        assertThat(work(QuorumCalls.reveal("anna/a", "anna/t", "v", nonce))).isEqualTo(new Work(3, 0, 3));
    }

    @Test
    void aListedElectorateWritesALeafForEachElector() {
        // The decision, its number, the usage and the totals; the list and four electors; the deadline and its index.
        Work listed = work(QuorumCalls.open("anna/t", LISTED));
        assertThat(listed.leaves()).isEqualTo(11);
        assertThat(work(QuorumCalls.open("anna/t", DecisionRules.ofFirst(3))).leaves())
                .isEqualTo(4);
    }

    private static Operation vote(String instance, Optional<Integer> total) {
        return QuorumCalls.vote(Poll.id(instance), "anna/t", "v", total);
    }
}
