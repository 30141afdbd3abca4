package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.chain.work.Price;
import io.quorate.protocol.types.TransactionResult;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimedExecutionTest {
    @Test
    void theTimerLearnsTheMemberAndTheWorkOfEachTransactionEvenIfItFails() {
        MemberChain members = new MemberChain();
        Map<String, Long> work = new LinkedHashMap<>();
        members.chain = members.chain.timedBy(() -> work::put);
        Operation failing = MemberChain.join("a");

        assertThat(members.block(
                        members.transaction(MemberChain.operator("b"), failing),
                        members.transaction(MemberChain.operator("a"), failing)))
                .hasOnlyElementsOfType(TransactionResult.Failed.class);

        assertThat(work.keySet()).containsExactly("b", "a");
        assertThat(work.values()).allMatch(units -> units >= Price.TRANSACTION.units());
    }
}
