package io.quorate.client;

import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Genesis;

/** A chain with a shared log of five entries, for the fuzz targets of other packages. */
public final class SampleLog {
    private final LogVectors logs = new LogVectors(new VectorFiles());

    public Genesis genesis() {
        return logs.chain.ledger.genesis;
    }

    /** The encoded receipt of a range of the log. */
    public byte[] receipt(long from, int limit) {
        return StoredForms.encode(logs.receipt(LogVectors.SHARED, from, limit));
    }
}
