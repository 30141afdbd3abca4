package io.quorate.protocol.types;

import io.quorate.crypto.signature.PublicKey;
import java.util.List;

/**
 * The staking settings of genesis. See validators.md, Faults.
 *
 * @param equivocationPenalty part of its power in the epoch of the fault that a validator loses for an equivocation, in basis points
 * @param invalidProposalPenalty part of that power that a validator loses for an invalid proposal, in basis points
 * @param reputation whether reputation counts in the effective weight
 * @param age whether age counts in the effective weight
 * @param allotments stake of accounts that are not validators yet, with which they may join
 */
public record Staking(
        int equivocationPenalty,
        int invalidProposalPenalty,
        boolean reputation,
        boolean age,
        List<Allotment> allotments) {
    /** 100% in basis points. */
    public static final int WHOLE = 10_000;

    public static final int MAX_ALLOTMENTS = 10_000;

    /**
     * The settings of a genesis file that states none: 5% for an equivocation, 1% for an invalid proposal, both factors
     * on.
     */
    public static final Staking DEFAULT = new Staking(500, 100, true, true, List.of());

    /** Stake of an account that is not a validator yet. */
    public record Allotment(PublicKey account, VotingPower stake) {}

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if a penalty is outside 0 to 100%, or there are too many allotments
     */
    public Staking {
        allotments = List.copyOf(allotments);
        if (!isShare(equivocationPenalty) || !isShare(invalidProposalPenalty)) {
            throw new IllegalArgumentException("a penalty is from 0 to " + WHOLE + " basis points");
        }
        if (allotments.size() > MAX_ALLOTMENTS) {
            throw new IllegalArgumentException("genesis allots stake to at most " + MAX_ALLOTMENTS + " accounts");
        }
    }

    private static boolean isShare(int basisPoints) {
        return basisPoints >= 0 && basisPoints <= WHOLE;
    }
}
