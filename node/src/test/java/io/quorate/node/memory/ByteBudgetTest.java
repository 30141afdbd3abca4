package io.quorate.node.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ByteBudgetTest {
    @Test
    void freeBytesOfAShareAreNotChargedAndTheRestIsLimited() {
        ByteBudget budget = new ByteBudget(100);
        ByteBudget.Share first = budget.share(10);
        assertThat(first.tryReserve(110)).isTrue();
        assertThat(budget.used()).isEqualTo(100);
        assertThat(first.tryReserve(1)).isFalse();

        ByteBudget.Share second = budget.share(10);
        assertThat(second.tryReserve(10)).as("free").isTrue();
        assertThat(second.tryReserve(1)).isFalse();
        first.release(60);
        assertThat(budget.used()).isEqualTo(40);
        assertThat(second.tryReserve(60)).isTrue();
        first.close();
        second.close();
        assertThat(budget.used()).isZero();
    }

    @Test
    void aClosedShareCannotTakeOrGive() {
        ByteBudget budget = new ByteBudget(100);
        ByteBudget.Share share = budget.share(0);
        assertThat(share.tryReserve(7)).isTrue();
        share.close();
        share.close();
        share.release(7);
        assertThat(share.tryReserve(1)).isFalse();
        assertThat(budget.used()).isZero();
    }
}
