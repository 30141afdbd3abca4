package io.quorate.node.memory;

import io.quorate.protocol.gossip.CatchUp;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The one budget for all inbound data that a node has not verified and processed yet (network.md, Memory).
 *
 * <p>Each holder has a reserve, so that no flood of one kind starves another. Beyond their reserves all holders share
 * what is left. A holder that gets no more drops its own data, by its own policy. Thread-safe.
 */
public final class UnverifiedMemory {
    /** What all holders share beyond their reserves. */
    private static final long SHARED_BYTES = 48L << 20;

    /** A block of the shortest transactions takes up to this many times its length in memory. */
    private static final int BLOCK_FACTOR = 6;

    /** What holds unverified data. The holders that validators depend on have all their memory in reserve. */
    public enum Holder {
        /** Two messages of the largest size that any chain allows. */
        PARTIAL_MESSAGES(24, 24),
        /** Votes, certificates and proposals of validators and reserved peers. */
        TRUSTED_CONSENSUS(32, 32),
        /** Their transactions and blocks, which must not displace proposals. */
        TRUSTED_BULK(32, 32),
        NEXT_EPOCH(10, 24),
        UNTRUSTED_BLOCKS(12, 32),
        UNTRUSTED_MESSAGES(6, 16),
        UNTRUSTED_TRANSACTIONS(6, 16),
        /** Messages of untrusted peers from their verification until the replica takes them. */
        UNTRUSTED_INBOX(6, 16),
        /** Requests until they are answered, and their answers until they are sent. */
        RPC(16, 64);

        private final long reserve;
        private final long limit;

        Holder(long reserveMiB, long limitMiB) {
            this.reserve = reserveMiB << 20;
            this.limit = limitMiB << 20;
        }

        /** The bytes that this holder gets at most. */
        public long limit() {
            return limit;
        }
    }

    private final Map<Holder, ByteBudget> parts = new EnumMap<>(Holder.class);

    private final ByteBudget shared = new ByteBudget(SHARED_BYTES);
    private final long blockReserve;

    /** Creates the unused budget of a chain whose blocks have up to {@code blockBytes}. */
    public UnverifiedMemory(int blockBytes) {
        this.blockReserve = (long) BLOCK_FACTOR * blockBytes;
        for (Holder holder : Holder.values()) {
            parts.put(holder, shared.part(reserve(holder), holder.limit));
        }
    }

    /**
     * The bytes that a holder always gets. They hold a full block, or else a flood could keep that block out
     * indefinitely.
     */
    public long reserve(Holder holder) {
        return Math.min(holder.limit, Math.max(holder.reserve, blockReserve));
    }

    /**
     * The whole budget, in bytes: 224 MiB with blocks of 1 MiB. The replica is deterministic, so the part for its downloaded
     * blocks is fixed.
     */
    public long total() {
        return SHARED_BYTES
                + CatchUp.MAX_WAITING_BYTES
                + Arrays.stream(Holder.values()).mapToLong(this::reserve).sum();
    }

    /** The part of one holder. */
    public ByteBudget of(Holder holder) {
        return Objects.requireNonNull(parts.get(holder));
    }

    /** Bytes in use now, without the replica's downloaded blocks. */
    public long used() {
        return parts.values().stream().mapToLong(ByteBudget::used).sum();
    }
}
