package io.quorate.apps.log.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.text.Utf8Text;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import java.util.Optional;

/** An entry of a log, as the RPC gives it. Its bytes are {@link #dataHex}, whether or not they are text. */
public record LogEntry(
        @Doc("its position in the log, from 1") long index,
        @Doc("its data, if the bytes are UTF-8") Optional<String> data,

        @Doc("its data's bytes; a lean answer has them only if they are not UTF-8") @Values(text = "data")
        Bytes dataHex,

        @Doc("the id that it was appended with, if any") Optional<String> id,
        @Doc("the member that appended it") String member,

        @Doc("the address of the key that signed the append")
        Bytes key,

        @Doc("the block that appended it") Height height,
        @Doc("that block's time") BlockTime timeMillis,

        @Doc("the running hash over this entry and all before it")
        Hash hash) {
    /**
     * Converts a row of the table of entries.
     *
     * @throws IllegalArgumentException if its height or time is negative
     */
    public static LogEntry of(Entry row) {
        Bytes data = Bytes.of(row.getData().toByteArray());
        return new LogEntry(
                row.getIndex(),
                Utf8Text.of(data),
                data,
                row.getId().isEmpty() ? Optional.empty() : Optional.of(row.getId()),
                row.getMember(),
                Bytes.of(row.getKey().toByteArray()),
                new Height(row.getHeight()),
                new BlockTime(row.getTime()),
                LogTables.runningHash(Encoding.encode(row)));
    }
}
