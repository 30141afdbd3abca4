package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Waiting for another validator's vote spares costly work, and never holds up the chain: consensus.md, Wanted blocks.
 */
class WastedExecutionsTest {
    private static final long END_OF_EPOCH = 2_000;

    private final TestChain chain = new TestChain(Duration.ofMillis(END_OF_EPOCH), 1, 1, 1, 1);
    private final int[] others =
            IntStream.rangeClosed(1, 3).map(chain::leader).sorted().toArray();
    private final CostlyApplication application = new CostlyApplication();
    private final Solo follower = new Solo(chain, chain.leader(4));

    /** Each block with transactions is costly. */
    private static final class CostlyApplication extends LogApplication {
        private int executions;

        @Override
        public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
            Execution done = (Execution) super.execute(parent, context, transactions);
            if (transactions.isEmpty()) {
                return done;
            }
            executions++;
            return new Execution(
                    done.stateRoot(), done.changes(), done.results(), done.events(), done.next(), 150_000_000);
        }
    }

    @BeforeEach
    void start() {
        follower.application = application;
        follower.start();
    }

    private Block costly(Block empty, int salt) {
        return TestChain.holding(empty, List.of(chain.transaction(salt)), 1);
    }

    private void wasteTheFirstViewAndNullifyUpTo(int last) {
        follower.propose(costly(chain.block(chain.root, 1, 1_000), 1), 1, 0);
        IntStream.rangeClosed(1, last).forEach(view -> follower.certify(nullifies(view), others));
        assertThat(application.executions).isEqualTo(1);
    }

    @Test
    void theNextBlockOfAWastefulLeaderIsExecutedOnlyAfterAnotherVote() {
        wasteTheFirstViewAndNullifyUpTo(2);
        Block parent = chain.block(chain.root, 3, 1_000);
        follower.propose(parent, 3, 0).certify(finalizes(3, 0, parent), others).certify(nullifies(4), others);
        Block next = costly(chain.block(parent, 5, 1_000), 2);

        follower.propose(next, 5, 3);
        assertThat(application.executions).isEqualTo(1);

        follower.votes(notarizes(5, 3, next), chain.leader(2));
        assertThat(application.executions).isEqualTo(2);
    }

    @Test
    void nobodyWaitsForAnotherVoteOnceTheTimersGrow() {
        wasteTheFirstViewAndNullifyUpTo(4);

        follower.propose(costly(chain.block(chain.root, 5, 1_000), 2), 5, 0);

        assertThat(application.executions).isEqualTo(2);
    }

    @Test
    void leadersAreNotBlamedForACostlyLastBlockThatTheyMustProposeAgain() {
        Block last = validLastBlock();
        follower.propose(last, 1, 0).certify(notarizes(1, 0, last), others);
        for (int view = 2; view <= 9; view++) {
            if (chain.leader(view) != follower.self) {
                follower.propose(last, view, 1);
            }
            assertThat(follower.cast()).contains(notarizes(view, 1, last));
            follower.certify(nullifies(view), others);
        }
        follower.certify(finalizes(1, 0, last), others);
        if (currentLeader() == follower.self) {
            follower.certify(VoteSubject.nullify(follower.round()), others);
        }
        Block next = costly(chain.block(last, new Epoch(2), currentLeader(), END_OF_EPOCH), 2);
        Vote vote = chain.vote(currentLeader(), VoteSubject.notarize(follower.round(), View.ZERO, next.id()));

        follower.from(currentLeader(), new Message.ProposalMessage(new BlockProposal(next, vote), Optional.empty()));

        assertThat(application.executions).isEqualTo(2);
    }

    private int currentLeader() {
        return follower.replica().snapshot().leader().number();
    }

    private Block validLastBlock() {
        Solo leader = new Solo(chain, chain.leader(1));
        leader.clock = new BlockTime(END_OF_EPOCH);
        leader.start().step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));
        return leader.sent(Message.ProposalMessage.class).get(0).proposal().block();
    }
}
