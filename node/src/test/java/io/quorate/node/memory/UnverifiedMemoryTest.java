package io.quorate.node.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.memory.UnverifiedMemory.Holder;
import io.quorate.protocol.gossip.CatchUp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnverifiedMemoryTest {
    private static final long MIB = 1 << 20;

    private final UnverifiedMemory memory = new UnverifiedMemory(1 << 20);

    private long fill(Holder holder) {
        long taken = 0;
        while (memory.of(holder).tryReserve(MIB)) {
            taken += MIB;
        }
        return taken;
    }

    @Test
    void allHoldersTogetherGetTheOneBudget() {
        for (Holder holder : Holder.values()) {
            fill(holder);
        }
        assertThat(memory.used() + CatchUp.MAX_WAITING_BYTES)
                .isEqualTo(memory.total())
                .isEqualTo(224 * MIB);
    }

    @ParameterizedTest
    @EnumSource
    void aHolderKeepsItsReserveInAFloodAndGetsItsLimitAfterIt(Holder last) {
        for (Holder holder : Holder.values()) {
            if (holder != last) {
                fill(holder);
            }
        }
        assertThat(fill(last)).isEqualTo(memory.reserve(last));

        for (Holder holder : Holder.values()) {
            memory.of(holder).resize(0);
        }
        assertThat(fill(last)).isEqualTo(last.limit());
    }

    @Test
    void aFloodLeavesRoomForALongBlock() {
        UnverifiedMemory ofLongBlocks = new UnverifiedMemory(8 << 20);
        assertThat(ofLongBlocks.of(Holder.RPC).tryReserve(Holder.RPC.limit())).isTrue();

        assertThat(ofLongBlocks.of(Holder.UNTRUSTED_BLOCKS).tryReserve(Holder.UNTRUSTED_BLOCKS.limit()))
                .isTrue();
    }
}
