package io.quorate.cli.decisions;

import io.quorate.client.Approval;
import io.quorate.client.Expectation;
import io.quorate.client.PolicyVerifier;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;
import java.util.function.Supplier;

/** Judges the receipts of a wait by a policy, and keeps the latest verdict. Not thread-safe. */
final class ApprovalWatch {
    private final PolicyVerifier verifier;
    private final Supplier<Expectation> expected;
    private Optional<Approval> latest = Optional.empty();

    /** @param expected gives the expectation with the current time, since validity and age depend on it */
    ApprovalWatch(PolicyVerifier verifier, Supplier<Expectation> expected) {
        this.verifier = verifier;
        this.expected = expected;
    }

    /** Why a later receipt may still be approved; empty if this one is approved, or none ever will be. */
    Optional<Approval.NotMet> pending(Receipt receipt) {
        Approval approval = verifier.verify(receipt, expected.get());
        if (approval instanceof Approval.Unproven unproven) {
            throw new IllegalStateException("a verified receipt was refused: " + unproven.refusal());
        }
        latest = Optional.of(approval);
        return approval instanceof Approval.NotMet unmet && unmet.pending() ? Optional.of(unmet) : Optional.empty();
    }

    /** The verdict on the last receipt that showed the decision. */
    Optional<Approval> latest() {
        return latest;
    }

    Expectation expected() {
        return expected.get();
    }
}
