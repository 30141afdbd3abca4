package io.quorate.protocol.codec;

import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;

/**
 * What nodes send each other about snapshots, and what a snapshot file consists of: see {@code snapshot.proto}.
 */
public sealed interface SnapshotContent {
    /** A part ends with the entry that brings its keys and values to this many bytes. */
    int PART_BYTES = 256 * 1024;

    /** A part for a peer that asks promptly may be this many times as long. */
    int MAX_PART_FACTOR = 8;

    /** The most entries of a part. Keys are distinct, so too few are shorter than three bytes to put more into {@link #PART_BYTES}. */
    int MAX_PART_ENTRIES = PART_BYTES / 2;

    /** No query or request is longer. */
    int MAX_REQUEST_BYTES = 2 * 1024;

    /**
     * Asks which blocks a peer has, and for a snapshot if it has pruned the sender's next one.
     *
     * @param head the sender's last final block
     * @param epoch the epoch of the block after it
     * @param trusted a later block from which the snapshot is to be proven instead, or 0
     * @param staged the snapshot that the sender prefers to the newest, or 0
     * @param bootstrap whether the sender wants a snapshot in any case
     */
    record Query(Height head, Epoch epoch, Height trusted, Height staged, boolean bootstrap)
            implements SnapshotContent {}

    /**
     * The reply to a query.
     *
     * @param oldest the sender claims to have the blocks from this one up to {@code head}
     * @param trusted the block at the query's trusted height, if the sender has it
     * @param link certified headers from the block that the receiver trusts to that of the offer; none if they are not
     *     needed, or the sender lacks them
     */
    record Reply(Height oldest, Height head, Optional<Offer> offer, Optional<TrustedHeader> trusted, List<Step> link)
            implements SnapshotContent {
        public Reply {
            link = List.copyOf(link);
        }
    }

    /** A header, and the validator set that it names for the next block. */
    record TrustedHeader(BlockHeader header, ValidatorSet next) {}

    /**
     * Describes a snapshot and proves its root.
     *
     * @param path certified headers up to the block after which the state is. The block that the next block's epoch
     *     began with is among them, unless it is genesis. They begin at genesis if the sender has such a path and it
     *     fits
     * @param block that block
     * @param set the validator set of the next block's epoch
     */
    record Offer(List<Step> path, Block block, ValidatorSet set) {
        public Offer {
            path = List.copyOf(path);
        }

        /** The header of the snapshot's block. */
        public BlockHeader header() {
            return path.getLast().header();
        }
    }

    /** Asks for entries of a snapshot's state, from a key on up to another one, which is excluded. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Request(Height height, byte[] from, byte[] to) implements SnapshotContent {}

    /**
     * Entries of a snapshot's state in the order of their keys.
     *
     * @param from the first key that was asked for
     * @param last whether these are all entries up to the end that was asked for
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Part(Height height, byte[] from, boolean last, List<StateEntry> entries) implements SnapshotContent {
        public Part {
            entries = List.copyOf(entries);
        }

        /** Reads the reply to a request, with {@code bytes} of entries unless the range ends before. */
        public static Part read(SortedState state, Request request, int bytes) {
            List<StateEntry> entries = state.entries(request.from(), request.to(), bytes);
            if (entries.size() > MAX_PART_ENTRIES) {
                return new Part(request.height(), request.from(), false, entries.subList(0, MAX_PART_ENTRIES));
            }
            return new Part(request.height(), request.from(), StateEntry.bytes(entries) < bytes, entries);
        }

        /** The key to ask for next. */
        public byte[] next() {
            return entries.isEmpty() ? from : entries.getLast().key().successor();
        }
    }

    /** The sender has no snapshot of this height. */
    record None(Height height) implements SnapshotContent {}

    /** Whether these bytes are a query or a request, judging by their kind and length alone. */
    static boolean expectsReply(byte[] bytes) {
        return bytes.length > 0 && bytes.length <= MAX_REQUEST_BYTES && SnapshotCodec.isQueryOrRequest(bytes[0]);
    }

    /** Encodes a {@code Snapshot} message. */
    static byte[] encode(SnapshotContent content) {
        return SnapshotCodec.encode(content);
    }

    /**
     * Decodes a {@code Snapshot} message. Signatures are not checked.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static SnapshotContent decode(byte[] bytes) {
        return SnapshotCodec.decode(bytes);
    }
}
