package io.quorate.protocol.types;

/**
 * The staking settings of genesis. See validators.md, Faults.
 *
 * @param equivocationPenalty part of its power in the epoch of the fault that a validator loses for an equivocation, in
 *     basis points
 * @param invalidProposalPenalty part of that power that a validator loses for an invalid proposal, in basis points
 * @param reputation whether reputation counts in the effective weight
 * @param age whether age counts in the effective weight
 */
public record Staking(int equivocationPenalty, int invalidProposalPenalty, boolean reputation, boolean age) {
    /** 100% in basis points. */
    public static final int WHOLE = 10_000;

    /**
     * The settings of a genesis file that states none: 5% for an equivocation, 1% for an invalid proposal, both factors
     * on.
     */
    public static final Staking DEFAULT = new Staking(500, 100, true, true);

    /**
     * Checks the penalties.
     *
     * @throws IllegalArgumentException if a penalty is outside 0 to 100%
     */
    public Staking {
        if (!isShare(equivocationPenalty) || !isShare(invalidProposalPenalty)) {
            throw new IllegalArgumentException("a penalty is from 0 to " + WHOLE + " basis points");
        }
    }

    private static boolean isShare(int basisPoints) {
        return basisPoints >= 0 && basisPoints <= WHOLE;
    }
}
