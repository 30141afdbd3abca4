package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** consensus.md, Idle: what a replica does after a run of empty blocks. It leads none of them, as it has little power. */
class EmptyBlocksTest {
    private static final int SELF = 0;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 30, 30, 30);

    /** The first view that the replica leads. */
    private final int own = IntStream.iterate(1, view -> view + 1)
            .filter(view -> chain.leader(view) == SELF)
            .findFirst()
            .orElseThrow();

    /** A replica in a view, after an empty final block in each earlier one. */
    private Solo after(int view, long millisApart) {
        assertThat(view).isGreaterThan(20);
        Solo solo = new Solo(chain, SELF).start();
        Block head = chain.root;
        for (int earlier = 1; earlier < view; earlier++) {
            head = chain.block(head, earlier, earlier * millisApart);
            solo.clock = head.header().time();
            solo.propose(head, earlier, earlier - 1).certify(Solo.finalizes(earlier, earlier - 1, head), 1, 2, 3);
        }
        return solo;
    }

    private Solo pass(Solo solo, Transaction... transactions) {
        return solo.from(1, new Message.TransactionsMessage(Optional.of(solo.round()), List.of(transactions)));
    }

    private static List<Message.ProposalMessage> proposals(Solo solo) {
        return solo.sent(Message.ProposalMessage.class).stream()
                .filter(message -> message.proposal().vote().validator().number() == SELF)
                .toList();
    }

    @Test
    void atTheUsualRateAPassWithoutATransactionGetsAnEmptyBlock() {
        assertThat(proposals(pass(after(own, 500)))).isNotEmpty();
    }

    @Test
    void afterTooManyEmptyBlocksTheLeaderWaitsTheIntervalDespiteAPass() {
        Solo solo = pass(after(own, 1));
        assertThat(proposals(solo)).isEmpty();

        assertThat(proposals(solo.fire(Timer.Idle.class))).isNotEmpty();
    }

    @Test
    void aWaitingLeaderProposesATransactionAtOnce() {
        Solo solo = pass(after(own, 1));

        pass(solo, chain.transaction(1));

        assertThat(proposals(solo).get(0).proposal().block().transactions()).containsExactly(chain.transaction(1));
    }

    @Test
    void aValidatorDoesNotExpectAnEarlyProposalFromALeaderThatMayWait() {
        Solo usual = after(own - 1, 500);
        Solo hurried = after(own - 1, 1);

        for (Solo solo : List.of(usual, hurried)) {
            solo.armed.clear();
            solo.from(1, new Message.TransactionsMessage(Optional.empty(), List.of(chain.transaction(1))));
            solo.from(2, new Message.TransactionsMessage(Optional.empty(), List.of(chain.transaction(2))));
        }

        assertThat(usual.armed).anyMatch(Timer.Leader.class::isInstance);
        assertThat(hurried.armed).noneMatch(Timer.Leader.class::isInstance);
    }
}
