package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RehearsalTest {
    /** A transaction that is refused or fails would leave most of the code unused. */
    @Test
    void everyTransactionOfTheRehearsalSucceedsInAFinalBlock() {
        assertThat(new Rehearsal().run()).isEqualTo(Rehearsal.BLOCKS * Rehearsal.TRANSACTIONS_PER_BLOCK);
    }
}
