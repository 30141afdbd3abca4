package io.quorate.protocol.scheduling;

import io.quorate.protocol.ingress.AdmissionMeter;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.Application.Share;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Charges the processor time of each slice of a message to the scopes that the ingress names. Reading a thread's
 * processor time takes a system call, so it is read for the whole slice, and divided in proportion to the time that
 * elapsed for each scope. Use one for each message.
 */
final class AdmissionTime implements AdmissionMeter {
    private final Rate time;
    private final ResourceScope peer;
    /** The time that has elapsed for each scope in this slice, in nanoseconds. */
    private final Map<ResourceScope, Long> elapsed = new LinkedHashMap<>();

    private long assignedUntil;

    /** @param peer the scope of the connection that delivered the message */
    AdmissionTime(Rate time, ResourceScope peer) {
        this.time = time;
        this.peer = peer;
    }

    /** Runs a slice on the calling thread, and charges for it. */
    void run(Runnable slice) {
        long cpuBegin = time.cpuNanos();
        assignedUntil = time.nanos();
        try {
            slice.run();
        } finally {
            double cpu = (double) (time.cpuNanos() - cpuBegin);
            long total = elapsed.values().stream().mapToLong(Long::longValue).sum();
            elapsed.forEach((scope, nanos) -> time.charge(scope, Math.round(cpu * nanos / total)));
            elapsed.clear();
        }
    }

    @Override
    public boolean hasTimeLeft(Share signer) {
        return time.waitNanos(scopeOf(signer)) == 0;
    }

    @Override
    public void chargeSigner(Share signer) {
        assignTo(scopeOf(signer));
    }

    @Override
    public void chargePeer() {
        assignTo(peer);
    }

    private static ResourceScope scopeOf(Share signer) {
        return ResourceScope.signer(signer.member(), signer.lane());
    }

    private void assignTo(ResourceScope scope) {
        long now = time.nanos();
        // A coarse clock may not have advanced, but somebody has to pay.
        elapsed.merge(scope, Math.max(1, now - assignedUntil), Long::sum);
        assignedUntil = now;
    }
}
