package io.quorate.protocol.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.port.Application.Share;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** consensus.md, Admission: the processor time of a slice is read once, and divided among those who caused it. */
class AdmissionTimeTest {
    private static final Share ACME = new Share("acme", Share.Kind.GENERAL);
    private static final Share MALLORY = new Share("mallory", Share.Kind.GENERAL);
    private static final ResourceScope RELAY =
            ResourceScope.validatorOf("relay").connection("relay");

    private long nanos;
    private long cpuNanos;
    private int readings;
    private final Rate rate = new LimitTree(WorkClocks.of(() -> nanos, () -> {
                readings++;
                return cpuNanos;
            }))
            .rate(Resource.ADMISSION_TIME);
    private final AdmissionTime meter = new AdmissionTime(rate, RELAY);

    private void compute(Duration time) {
        nanos += time.toNanos();
        cpuNanos += time.toNanos();
    }

    @Test
    void theSignerOfACostlyTransactionPaysForItAndItsNeighboursDoNot() {
        meter.run(() -> {
            for (int cheap = 0; cheap < 10; cheap++) {
                compute(Duration.ofNanos(50_000));
                meter.chargeSigner(ACME);
                compute(Duration.ofNanos(50_000));
                meter.chargePeer();
            }
            compute(Duration.ofSeconds(6));
            meter.chargeSigner(MALLORY);
        });

        assertThat(readings).as("at the beginning and at the end").isEqualTo(2);
        assertThat(meter.hasTimeLeft(MALLORY)).isFalse();
        assertThat(meter.hasTimeLeft(ACME)).isTrue();
        assertThat(rate.waitNanos(RELAY)).isZero();
    }

    @Test
    void nobodyPaysForTheTimeInWhichTheThreadWaited() {
        meter.run(() -> {
            compute(Duration.ofNanos(50_000));
            nanos += Duration.ofSeconds(6).toNanos();
            meter.chargeSigner(ACME);
        });

        assertThat(meter.hasTimeLeft(ACME)).isTrue();
    }
}
