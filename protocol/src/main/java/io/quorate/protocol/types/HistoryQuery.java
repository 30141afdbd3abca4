package io.quorate.protocol.types;

import io.quorate.crypto.signature.PublicKey;

/**
 * Asks the other validators, after a start, which votes of this validator's key they hold. See consensus.md, Before the
 * first vote of a process.
 *
 * @param validator the key of the asking validator
 * @param started when its process started; answers to an earlier process are ignored
 * @param attempt counts the queries of this process, from 0
 * @param above only votes of rounds after this one are asked for
 */
public record HistoryQuery(PublicKey validator, BlockTime started, int attempt, Round above) {
    /**
     * Checks the range.
     *
     * @throws IllegalArgumentException if {@code attempt} is negative
     */
    public HistoryQuery {
        if (attempt < 0) {
            throw new IllegalArgumentException("attempt " + attempt + " is negative");
        }
    }
}
