package io.quorate.protocol.codec;

import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.ValidatorSet;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What nodes send each other about snapshots, and what a snapshot file consists of. Big-endian:
 *
 * <pre>
 *   query     1 | head 8 | epoch 8 | trusted 8 | staged 8 | bootstrap 1
 *   offer     2 | path 4+n | block 4+n | set 4+n          the receipt form of the path; the stored forms of the others
 *   request   3 | height 8 | from 4+n | to 4+n
 *   part      4 | height 8 | from 4+n | last 1 | (key 4+n | value 4+n)*
 *   none      5 | height 8
 *   reply     6 | oldest 8 | head 8 | offer 4+n | header 4+n | set 4+n | link 4+n          n is 0 for what is absent
 * </pre>
 */
public sealed interface SnapshotContent {
    /** A part ends with the entry that brings its keys and values to this many bytes. */
    int PART_BYTES = 256 * 1024;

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
     * @param path the certified headers from genesis to the block after which the state is. The block that the next
     *     block's epoch began with is among them, unless it is genesis
     * @param block that block
     * @param set the validator set of the next block's epoch
     */
    record Offer(List<Step> path, Block block, ValidatorSet set) implements SnapshotContent {
        public Offer {
            path = List.copyOf(path);
        }

        /** The header of the snapshot's block. */
        public BlockHeader header() {
            return path.get(path.size() - 1).header();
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
            return new Part(request.height(), request.from(), StateEntry.bytes(entries) < bytes, entries);
        }

        /** The key to ask for next. */
        public byte[] next() {
            return entries.isEmpty()
                    ? from
                    : entries.get(entries.size() - 1).key().successor();
        }
    }

    /** The sender has no snapshot of this height. */
    record None(Height height) implements SnapshotContent {}

    /** Whether these bytes are a query or a request, judging by their kind and length alone. */
    static boolean expectsReply(byte[] bytes) {
        return bytes.length > 0 && bytes.length <= MAX_REQUEST_BYTES && (bytes[0] == 1 || bytes[0] == 3);
    }

    /** The bytes of a content. */
    static byte[] encode(SnapshotContent content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (content instanceof Query query) {
            out.write(1);
            write(out, query.head());
            out.writeBytes(ByteBuffer.allocate(Long.BYTES)
                    .putLong(query.epoch().number())
                    .array());
            write(out, query.trusted());
            write(out, query.staged());
            out.write(query.bootstrap() ? 1 : 0);
        } else if (content instanceof Offer offer) {
            out.write(2);
            write(out, StoredForms.encode(offer.path().toArray(Step[]::new)));
            write(out, StoredForms.encode(offer.block()));
            write(out, StoredForms.encode(offer.set()));
        } else if (content instanceof Request request) {
            out.write(3);
            write(out, request.height());
            write(out, request.from());
            write(out, request.to());
        } else if (content instanceof Part part) {
            out.write(4);
            write(out, part.height());
            write(out, part.from());
            out.write(part.last() ? 1 : 0);
            for (StateEntry entry : part.entries()) {
                write(out, entry.key().toBytes());
                write(out, entry.value());
            }
        } else if (content instanceof None none) {
            out.write(5);
            write(out, none.height());
        } else if (content instanceof Reply reply) {
            byte[] absent = {};
            out.write(6);
            write(out, reply.oldest());
            write(out, reply.head());
            write(out, reply.offer().map(SnapshotContent::encode).orElse(absent));
            write(
                    out,
                    reply.trusted().map(trusted -> trusted.header().toBytes()).orElse(absent));
            write(
                    out,
                    reply.trusted()
                            .map(trusted -> StoredForms.encode(trusted.next()))
                            .orElse(absent));
            write(
                    out,
                    reply.link().isEmpty()
                            ? absent
                            : StoredForms.encode(reply.link().toArray(Step[]::new)));
        }
        return out.toByteArray();
    }

    private static void write(ByteArrayOutputStream out, Height height) {
        out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(height.number()).array());
    }

    private static void write(ByteArrayOutputStream out, byte[] bytes) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
        out.writeBytes(bytes);
    }

    /**
     * Reads a content.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static SnapshotContent decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            SnapshotContent content = switch (in.get()) {
                case 1 ->
                    new Query(
                            new Height(in.getLong()),
                            new Epoch(in.getLong()),
                            new Height(in.getLong()),
                            new Height(in.getLong()),
                            in.get() == 1);
                case 2 -> offer(in);
                case 3 -> request(in);
                case 4 -> new Part(new Height(in.getLong()), bytes(in), in.get() == 1, entries(in));
                case 5 -> new None(new Height(in.getLong()));
                case 6 -> reply(in);
                default -> throw new IllegalArgumentException("an unknown kind of snapshot message");
            };
            if (in.hasRemaining()) {
                throw new IllegalArgumentException("a snapshot message is followed by other bytes");
            }
            return content;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a snapshot message is cut off", e);
        }
    }

    private static Request request(ByteBuffer in) {
        Request request = new Request(new Height(in.getLong()), bytes(in), bytes(in));
        if (StateKey.of(request.from()).compareTo(StateKey.of(request.to())) > 0) {
            throw new IllegalArgumentException("a range ends before it begins");
        }
        return request;
    }

    private static Reply reply(ByteBuffer in) {
        Height oldest = new Height(in.getLong());
        Height head = new Height(in.getLong());
        byte[] offer = bytes(in);
        byte[] header = bytes(in);
        byte[] set = bytes(in);
        byte[] link = bytes(in);
        // Checked before decoding, since nested replies would overflow the stack.
        if (offer.length > 0 && offer[0] != 2) {
            throw new IllegalArgumentException("a reply holds something else than an offer");
        }
        return new Reply(
                oldest,
                head,
                offer.length == 0 ? Optional.empty() : Optional.of((Offer) decode(offer)),
                header.length + set.length == 0
                        ? Optional.empty()
                        : Optional.of(new TrustedHeader(BlockHeader.fromBytes(header), StoredForms.validatorSet(set))),
                link.length == 0 ? List.of() : StoredForms.steps(link));
    }

    private static Offer offer(ByteBuffer in) {
        Offer offer = new Offer(
                StoredForms.steps(bytes(in)), StoredForms.block(bytes(in)), StoredForms.validatorSet(bytes(in)));
        if (!offer.block().header().equals(offer.header()) || !offer.block().bodyMatchesHeader()) {
            throw new IllegalArgumentException("the block of a snapshot is not the one that is certified");
        }
        if (!offer.set().hash().equals(offer.header().nextValidators())) {
            throw new IllegalArgumentException("the validators of a snapshot are not those that its block names");
        }
        return offer;
    }

    private static List<StateEntry> entries(ByteBuffer in) {
        List<StateEntry> entries = new ArrayList<>();
        long length = 0;
        while (in.hasRemaining()) {
            if (length >= PART_BYTES) {
                throw new IllegalArgumentException("a part of a snapshot is too long");
            }
            StateEntry entry = new StateEntry(StateKey.of(bytes(in)), bytes(in));
            length += entry.key().length() + entry.value().length;
            entries.add(entry);
        }
        return entries;
    }

    private static byte[] bytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("a snapshot message is cut off");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
