package io.quorate.apps.log.client;

import io.quorate.modules.log.LogCalls;
import io.quorate.protocol.types.Bytes;

/**
 * An entry for {@link LogClient#appendAll}.
 *
 * @param id 1 to 64 bytes of UTF-8, with which the member appends it at most once
 * @param data at most 60 KiB
 */
public record NewEntry(String id, Bytes data) {
    /** @throws IllegalArgumentException if the id or the data has an invalid length */
    public NewEntry {
        LogCalls.requireId(id);
        if (data.length() > LogCalls.MAX_DATA_BYTES) {
            throw new IllegalArgumentException(
                    "an entry has at most " + LogCalls.MAX_DATA_BYTES + " bytes, not " + data.length());
        }
    }
}
