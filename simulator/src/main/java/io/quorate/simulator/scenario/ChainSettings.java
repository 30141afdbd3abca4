package io.quorate.simulator.scenario;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.codec.Limits;

/**
 * The timing of the simulated chain, and its signatures.
 *
 * @param deltaMillis the assumed bound on message delay
 * @param blockIntervalMillis how long a leader without transactions waits before it proposes an empty block
 * @param epochMillis duration of an epoch, in block time
 * @param scheme id of the scheme that validators sign with: {@link #SIMULATED}, or one of genesis files
 */
public record ChainSettings(long deltaMillis, long blockIntervalMillis, long epochMillis, String scheme) {
    /** A scheme that is much faster than the real ones. */
    public static final String SIMULATED = "simulated";

    /** The values of development chains. */
    public static final ChainSettings DEVELOPMENT = new ChainSettings(250, 1_000, 20_000);

    /** Returns the limit on the bytes of a block, which is the default of a genesis with this scheme. */
    public static int blockBytes(SignatureScheme votes) {
        return Math.max(1 << 20, Limits.evidenceTransaction(votes));
    }

    /** A chain with simulated signatures. */
    public ChainSettings(long deltaMillis, long blockIntervalMillis, long epochMillis) {
        this(deltaMillis, blockIntervalMillis, epochMillis, SIMULATED);
    }
}
