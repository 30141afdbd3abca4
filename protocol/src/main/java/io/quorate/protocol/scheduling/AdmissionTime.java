package io.quorate.protocol.scheduling;

import io.quorate.protocol.ingress.AdmissionMeter;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.Application.Share;

/** Charges the calling thread's processor time to the scopes that the ingress names. Use one for each message. */
final class AdmissionTime implements AdmissionMeter {
    private final Rate time;
    private final ResourceScope peer;
    private long chargedUntil;

    /** @param peer the scope of the connection that delivered the message */
    AdmissionTime(Rate time, ResourceScope peer) {
        this.time = time;
        this.peer = peer;
    }

    /** Begins to measure the calling thread. Each slice of a message may run on another one. */
    void beginSlice() {
        chargedUntil = time.cpuNanos();
    }

    @Override
    public boolean hasTimeLeft(Share signer) {
        return time.waitNanos(scopeOf(signer)) == 0;
    }

    @Override
    public void chargeSigner(Share signer) {
        charge(scopeOf(signer));
    }

    @Override
    public void chargePeer() {
        charge(peer);
    }

    private static ResourceScope scopeOf(Share signer) {
        return ResourceScope.signer(signer.member(), signer.lane());
    }

    private void charge(ResourceScope scope) {
        long now = time.cpuNanos();
        time.charge(scope, now - chargedUntil);
        chargedUntil = now;
    }
}
