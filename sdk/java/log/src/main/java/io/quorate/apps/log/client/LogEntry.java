package io.quorate.apps.log.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.text.Utf8Text;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.ProducerNames;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogV3Proto.Content;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import java.util.List;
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
        Hash hash,

        @Doc("its key, if it has one whose bytes are UTF-8") Optional<String> entryKey,

        @Doc("its key's bytes, if any; a lean answer has them only if they are not UTF-8") @Values(text = "entryKey")
        Optional<Bytes> entryKeyHex,

        @Doc("its headers, if any, in their order") Optional<List<EntryHeader>> headers,
        @Doc("the producer that appended it, if any") Optional<String> producer,
        @Doc("the number that the producer has given it") Optional<Long> sequence,

        @Doc(
                "true if it is a private entry that was not decrypted, so that its data and key are ciphertext; otherwise absent")
        Optional<Boolean> sealed) {
    /**
     * Converts a stored entry.
     *
     * @param disclosed the plain text, if it is a private entry that was decrypted
     * @throws IllegalArgumentException if its height or time is negative
     */
    static LogEntry of(String log, HashedEntry hashed, Optional<Content> disclosed) {
        Entry row = disclosed
                .map(plain -> hashed.entry().toBuilder()
                        .setData(plain.getData())
                        .setEntryKey(plain.getEntryKey())
                        .clearHeaders()
                        .addAllHeaders(plain.getHeadersList())
                        .build())
                .orElse(hashed.entry());
        Optional<Bytes> key = row.getEntryKey().isEmpty()
                ? Optional.empty()
                : Optional.of(Bytes.of(row.getEntryKey().toByteArray()));
        Optional<String> producer = Optional.of(row.getProducer()).filter(name -> !name.isEmpty());
        Bytes data = Bytes.of(row.getData().toByteArray());
        return new LogEntry(
                row.getIndex(),
                Utf8Text.of(data),
                data,
                ProducerNames.idOf(row),
                row.getMember(),
                Bytes.of(row.getKey().toByteArray()),
                new Height(row.getHeight()),
                new BlockTime(row.getTime()),
                Hash.of(hashed.hash()),
                key.flatMap(Utf8Text::of),
                key,
                row.getHeadersCount() == 0
                        ? Optional.empty()
                        : Optional.of(row.getHeadersList().stream()
                                .map(header -> EntryHeader.of(
                                        header.getName(),
                                        Bytes.of(header.getValue().toByteArray())))
                                .toList()),
                producer,
                producer.map(_ -> row.getSequence()),
                disclosed.isEmpty() && LogNames.isPrivate(log) ? Optional.of(true) : Optional.empty());
    }

    /** Whether it is a private entry that was not decrypted. If the reader has asked for that, its writer has appended something unreadable. */
    public boolean isSealed() {
        return sealed.orElse(false);
    }
}
