package io.quorate.ledger.accounts;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;

/**
 * Counts of the whole state.
 *
 * @param decisions decisions ever opened
 * @param decided decisions with a result
 * @param instances registered instances
 * @param keys keys of the store
 */
public record Summary(long decisions, long decided, long instances, long keys) {
    public static final Summary EMPTY = new Summary(0, 0, 0, 0);

    private static final int FORMAT = 1;
    private static final StateKey KEY = Space.SUMMARY.key();

    public static Summary of(ReadableState state) {
        return state.get(KEY).map(Summary::fromBytes).orElse(EMPTY);
    }

    /** The sum of both. Parts of {@code more} may be negative. */
    public Summary plus(Summary more) {
        return new Summary(
                Math.addExact(decisions, more.decisions),
                Math.addExact(decided, more.decided),
                Math.addExact(instances, more.instances),
                Math.addExact(keys, more.keys));
    }

    public void store(Overlay overlay) {
        overlay.put(
                KEY,
                new RecordWriter()
                        .octet(FORMAT)
                        .number(decisions)
                        .number(decided)
                        .number(instances)
                        .number(keys)
                        .toBytes());
    }

    private static Summary fromBytes(byte[] bytes) {
        return RecordReader.read(bytes, FORMAT, in -> new Summary(in.number(), in.number(), in.number(), in.number()));
    }
}
