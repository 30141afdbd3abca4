package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.TransactionResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** chain-restart.md, What a restart keeps. */
class RestartStateTest {
    private static final ChainId NEW = new ChainId(Sha256.hash(new byte[] {9}));

    private static void restart(BuiltInTestChain chain, int part) {
        chain.restart(NEW, chain.genesis().members(), part);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void decisionsInstancesAndValuesGoOnAsIfNothingHadHappened(long seed) {
        BuiltInTestChain original = RandomChain.fresh();
        BuiltInTestChain restarted = RandomChain.fresh();
        for (RandomChain.Step step : RandomChain.steps(seed, 90)) {
            if (original.height().number() % 20 == 7) {
                restart(restarted, 7);
            }
            assertThat(TransactionResult.root(restarted.block(step.time(), step.transactions())))
                    .as("seed %d, block %s", seed, restarted.height())
                    .isEqualTo(TransactionResult.root(original.block(step.time(), step.transactions())));
        }
        assertThat(restarted.events()).isEqualTo(original.events());
        assertThat(restarted.queries().summary()).isEqualTo(original.queries().summary());
        restart(original, 1_000);
        restart(restarted, 1);
        assertThat(restarted.state().root())
                .as("the size of the parts has no effect")
                .isEqualTo(original.state().root());
    }

    @Test
    void commitmentsFromBeforeAndAfterTheRestartCountTogether() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(Poll.rules(Poll.listed("a", "b", "c"), QuorumKind.PLURALITY, poll.secret(100, 200)));
        poll.commit("a=soup");
        restart(poll.chain, 7);
        poll.chain.cast(QuorumCalls.commit(
                "anna/b", Poll.TOPIC, Commitment.of(NEW, Poll.TOPIC, "anna/b", "soup", Poll.nonce("b"))));

        assertThat(poll.refusedCommit("a", "stew")).isEqualTo(FailureCode.ALREADY_VOTED);
        assertThat(poll.then(100).refusedReveal("a", "stew")).isEqualTo(FailureCode.INVALID_REVEAL);
        assertThat(poll.reveal("a=soup b=soup")).isEqualTo(Decision.Status.DECIDED);
    }
}
