package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.limits.TestClocks;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class OverloadTest {
    private final LimitTree limits = new LimitTree(new TestClocks().clocks());
    private final AtomicLong refused = new AtomicLong();
    private final Overload overload = new Overload(limits, refused::get);

    private Headroom.Level after(int seconds, Runnable eachSecond) {
        for (int second = 0; second < seconds; second++) {
            eachSecond.run();
            overload.sample();
        }
        return overload.headroom().level();
    }

    @Test
    void lastingRefusalsAreReportedUntilTheyEnd() {
        assertThat(after(4, refused::incrementAndGet)).isEqualTo(Headroom.Level.ENOUGH);
        assertThat(after(1, refused::incrementAndGet)).isEqualTo(Headroom.Level.LOW);
        assertThat(after(5, refused::incrementAndGet)).isEqualTo(Headroom.Level.EXHAUSTED);
        assertThat(after(6, () -> {})).isEqualTo(Headroom.Level.ENOUGH);
    }

    @Test
    void refusedCallsCountUnlessTheyAreOfThePublic() {
        assertThat(after(10, () -> refuse(TestClocks.host("eve", 0)))).isEqualTo(Headroom.Level.ENOUGH);
        assertThat(after(10, () -> refuse(ResourceScope.client("ci")))).isEqualTo(Headroom.Level.EXHAUSTED);
    }

    private void refuse(ResourceScope caller) {
        limits.capacity(Resource.QUEUED_CALLS).countRefusal(caller);
    }
}
