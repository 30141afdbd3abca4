package io.quorate.ledger.accounts;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;

/**
 * A sender's use of the resources that are limited per sender (ledger.md, Decisions).
 *
 * @param instances instances registered
 * @param openDecisions decisions opened and not yet closed
 * @param keys keys of the store owned
 * @param bytes bytes of state: the names and values of all of these and of the sender's votes, plus a flat amount for
 *     each decision, vote and listed instance
 */
public record Usage(long instances, long openDecisions, long keys, long bytes) {
    public static final Usage NONE = new Usage(0, 0, 0, 0);

    private static final int FORMAT = 1;

    public static StateKey keyOf(PublicKey sender) {
        return Space.ACCOUNT.key(sender.toBytes());
    }

    public static Usage of(ReadableState state, PublicKey sender) {
        return state.get(keyOf(sender)).map(Usage::fromBytes).orElse(NONE);
    }

    /** The sum of both. Parts of {@code more} may be negative. */
    public Usage plus(Usage more) {
        return new Usage(
                Math.addExact(instances, more.instances),
                Math.addExact(openDecisions, more.openDecisions),
                Math.addExact(keys, more.keys),
                Math.addExact(bytes, more.bytes));
    }

    public void store(Overlay overlay, PublicKey sender) {
        overlay.put(
                keyOf(sender),
                new RecordWriter()
                        .octet(FORMAT)
                        .number(instances)
                        .number(openDecisions)
                        .number(keys)
                        .number(bytes)
                        .toBytes());
    }

    private static Usage fromBytes(byte[] bytes) {
        return RecordReader.read(bytes, FORMAT, in -> new Usage(in.number(), in.number(), in.number(), in.number()));
    }
}
