package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import io.quorate.chain.module.Operation;
import io.quorate.chain.work.Price;
import io.quorate.protocol.port.ExecutionTimer;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimedExecutionTest {
    @Test
    void theTimerLearnsOfEachTaskBeforeItRunsAndOfItsEnd() {
        MemberChain members = new MemberChain();
        List<String> told = new ArrayList<>();
        members.chain = members.chain.timedBy(new ExecutionTimer() {
            @Override
            public Laps start() {
                return NONE.start();
            }

            @Override
            public Running begin(Task task) {
                told.add(task.kind() + " " + task.modules().get() + " "
                        + task.member().orElse("-"));
                return () -> told.add("end");
            }
        });

        Operation unknown = Operation.of("words-of-a-sender", Empty.getDefaultInstance());
        members.block(members.transaction(MemberChain.operator("b"), MemberChain.join("a"), unknown));

        assertThat(told).endsWith("CALL [staking] b", "end");
        assertThat(told.getFirst()).startsWith("BEGIN_BLOCK [");
    }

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
