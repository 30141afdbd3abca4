package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** ledger.md, Work: how a leader divides a block's work among members. */
class WorkSharesTest {
    private final MemberChain chain = new MemberChain();

    WorkSharesTest() {
        chain.install();
    }

    /** A transaction of member d that takes about a fortieth of a block's work. */
    private Transaction laborious() {
        return chain.transaction(
                "d operator",
                IntStream.range(0, 256)
                        .mapToObj(i -> MemberChain.write("d/" + i))
                        .toArray(Operation[]::new));
    }

    private Execution propose(List<Transaction> offered) {
        BlockContext first =
                new BlockContext(new Height(1), chain.epoch, chain.time, chain.set, new ValidatorIndex(0), false);
        Execution proposed = (Execution) chain.chain.propose(chain.state(), first, offered);
        assertThat(((Execution) chain.chain.execute(chain.state(), first, proposed.included(offered))).stateRoot())
                .as("the root that validators compute")
                .isEqualTo(proposed.stateRoot());
        return proposed;
    }

    @Test
    void expensiveTransactionsOfOneMemberDoNotCrowdOutAnotherMember() {
        List<Transaction> heavy =
                IntStream.range(0, 100).mapToObj(i -> laborious()).toList();
        List<Transaction> light = IntStream.range(0, 100)
                .mapToObj(i -> chain.transaction("a operator", MemberChain.write("a/" + i)))
                .toList();
        List<Transaction> inTurns = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            inTurns.addAll(List.of(heavy.get(i), light.get(i)));
        }

        List<Transaction> included = propose(inTurns).included(inTurns);

        assertThat(included).containsAll(light);
        assertThat(included.stream().filter(heavy::contains).toList())
                .isNotEmpty()
                .isEqualTo(heavy.subList(0, included.size() - light.size()));
    }

    @Test
    void aMemberThatIsAloneGetsTheWholeBlock() {
        Execution proposed =
                propose(IntStream.range(0, 100).mapToObj(i -> laborious()).toList());

        assertThat(proposed.work()).isGreaterThan(Chain.MAX_BLOCK_WORK * 9 / 10);
    }
}
