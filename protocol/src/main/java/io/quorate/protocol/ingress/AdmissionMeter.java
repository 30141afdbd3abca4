package io.quorate.protocol.ingress;

import io.quorate.protocol.port.Application.Share;

/**
 * Charges for the processor time that the admission of one message's transactions takes (consensus.md, Admission). Each
 * charge covers the time since the previous one. A meter is used by one thread at a time.
 */
public interface AdmissionMeter {
    /** A meter that charges nobody, for callers without a clock. */
    AdmissionMeter NONE = new AdmissionMeter() {
        @Override
        public boolean hasTimeLeft(Share signer) {
            return true;
        }

        @Override
        public void chargeSigner(Share signer) {}

        @Override
        public void chargePeer() {}
    };

    /** Returns whether a member may cause further work now. */
    boolean hasTimeLeft(Share signer);

    /** Charges the member that signed the transaction. */
    void chargeSigner(Share signer);

    /** Charges the peer that delivered the message. */
    void chargePeer();
}
