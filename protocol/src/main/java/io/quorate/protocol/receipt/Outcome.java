package io.quorate.protocol.receipt;

import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.VotingPower;
import java.util.List;

/** The result of checking a receipt. */
public sealed interface Outcome {
    /**
     * All checks hold.
     *
     * @param claim the proven claim
     * @param under the header that the claim is proven under: the claim holds in the state after this block
     * @param certified the header that a quorum finalized: the same, or a descendant
     * @param signed the power that signed the finalization
     * @param total the total power of the validator set
     * @param steps number of certified blocks from the start of trust to {@code certified}, that one included
     * @param pinned whether the receipt contains a trusted block
     * @param schemes the schemes of the signatures in the receipt; it is as strong as the weakest
     */
    record Proven(
            Receipt.Claim claim,
            BlockHeader under,
            BlockHeader certified,
            VotingPower signed,
            VotingPower total,
            int steps,
            boolean pinned,
            List<String> schemes)
            implements Outcome {}

    /** A check failed; {@code reason} is for people. */
    record Unproven(Check check, String reason) implements Outcome {}
}
