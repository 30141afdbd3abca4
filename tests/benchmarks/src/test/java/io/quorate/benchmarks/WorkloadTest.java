package io.quorate.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.quorate.chain.proto.StakingProto;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Checks that the benchmarks measure operations that succeed. */
@Tag("full")
class WorkloadTest {
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "DROP_PRUNED_VOTE")
    void everyOperationOfABlockSucceeds(Workload kind) {
        LedgerState state = kind.state(Workload.BLOCK);
        List<Transaction> block = kind.block(state);

        Execution execution = state.execute(block);

        assertThat(execution.results())
                .hasSize(kind.operations())
                .allSatisfy(result -> assertThat(result).isInstanceOf(TransactionResult.Ok.class));
        assertThat(state.execute(block).stateRoot()).as("it can be repeated").isEqualTo(execution.stateRoot());
    }

    @Test
    void pruningDropsAWholeBlockOfVotes() {
        LedgerState state = Workload.DROP_PRUNED_VOTE.state(Workload.BLOCK);
        Execution execution = state.execute(Workload.DROP_PRUNED_VOTE.block(state));

        assertThat(execution.changes().entries().entrySet().stream()
                        .filter(entry -> entry.getKey().isProven())
                        .filter(entry -> entry.getValue().equals(Optional.empty())))
                .hasSizeGreaterThanOrEqualTo(Workload.BLOCK);
    }

    @Test
    void everyKindOfOperationIsMeasured() {
        Set<FieldDescriptor> measured = Arrays.stream(Workload.values())
                .flatMap(kind -> kind.operation(kind.genesis(), 0).call().getAllFields().keySet().stream())
                .collect(Collectors.toSet());

        assertThat(measured)
                .containsAll(QuorumProto.Call.getDescriptor().getFields())
                .containsAll(KvProto.Call.getDescriptor().getFields())
                .containsAll(StakingProto.Call.getDescriptor().getFields())
                .containsAll(StakingProto.SubmitEvidence.getDescriptor().getFields());
    }
}
