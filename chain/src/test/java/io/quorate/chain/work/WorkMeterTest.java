package io.quorate.chain.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class WorkMeterTest {
    private final WorkMeter meter = new WorkMeter(3 * Price.READ.units());

    @Test
    void theLimitItselfIsAllowed() {
        meter.charge(Price.READ, 3);

        assertThatThrownBy(() -> meter.charge(Price.BYTE_READ)).isInstanceOf(WorkMeter.ExhaustedException.class);
    }

    @Test
    void meterStaysExhaustedAfterItsExceptionIsCaught() {
        assertThatThrownBy(() -> meter.charge(Price.READ, Long.MAX_VALUE))
                .isInstanceOf(WorkMeter.ExhaustedException.class);

        assertThatThrownBy(() -> meter.charge(Price.READ, 0)).isInstanceOf(WorkMeter.ExhaustedException.class);
        assertThat(meter.used()).isEqualTo(3 * Price.READ.units());
    }

    @Test
    void chargedWorkIsNeverRefunded() {
        assertThatThrownBy(() -> meter.charge(Price.READ, -1)).isInstanceOf(IllegalArgumentException.class);
    }
}
