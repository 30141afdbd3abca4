package io.quorate.node.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.transport.Clocks;
import io.quorate.protocol.consensus.BlockMemory;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LimitTreeTest {
    private final LimitTree tree = new LimitTree(Clocks.system(), MemoryBudget.MINIMUM.nodeSize(OptionalInt.empty()));
    private final ResourceScope member = ResourceScope.nodesOf("alice");

    /** The protocol's LimitsTest shows that the largest block takes less than this. */
    @ParameterizedTest
    @EnumSource(names = {"CONSENSUS_QUEUE", "BULK_QUEUE"})
    void withTheLeastMemoryAQueueShrinksToTheLargestBlock(Resource queue) {
        assertThat(tree.capacity(queue).reserve(member, BlockMemory.LARGEST_BLOCK))
                .isPresent();
        assertThat(tree.capacity(queue).reserve(member, 1)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PARTIAL_MESSAGES", "SEND_QUEUE"})
    void withTheLeastMemoryTheLongestMessageIsReceivedAndSent(Resource buffer) {
        assertThat(tree.capacity(buffer).reserve(member, 12 << 20)).isPresent();
    }
}
