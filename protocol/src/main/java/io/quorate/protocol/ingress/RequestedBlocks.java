package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Iterator;

/**
 * Remembers the blocks that were last requested from one peer. A block is verified only if it answers one of these
 * requests, so a peer cannot occupy the verifiers with blocks of its choice. The answer to an older request is no
 * longer needed, because that block has since been requested from another peer. Not thread-safe.
 */
final class RequestedBlocks {
    private static final int MAX_RANGES = 2 * Message.RangeRequest.MAX_IN_FLIGHT;
    private static final int MAX_IDS = 256;

    private final Deque<Range> ranges = new ArrayDeque<>(MAX_RANGES);
    private final Deque<BlockId> ids = new ArrayDeque<>();

    private static final class Range {
        private final Height from;
        private final BitSet missing;
        private long bytes;

        Range(Message.RangeRequest request) {
            from = request.from();
            missing = new BitSet(request.count());
            missing.set(0, request.count());
        }

        boolean take(Block block) {
            long offset = block.height().number() - from.number();
            if (offset < 0 || offset >= missing.size() || !missing.get((int) offset)) {
                return false;
            }
            missing.clear((int) offset);
            bytes += Block.bodySize(block.transactions());
            return true;
        }

        boolean isAnswered() {
            return missing.isEmpty() || bytes >= Message.RangeRequest.MAX_BYTES;
        }
    }

    void add(Message.RangeRequest request) {
        if (ranges.size() == MAX_RANGES) {
            ranges.removeFirst();
        }
        ranges.addLast(new Range(request));
    }

    void add(Message.BlockRequest request) {
        if (ids.size() == MAX_IDS) {
            ids.removeFirst();
        }
        ids.addLast(request.block());
    }

    /** Returns whether a block or a part of it was requested by id. Each request admits one answer. */
    boolean take(BlockId block) {
        return ids.remove(block);
    }

    /** Returns whether a received block answers a request. Each requested block is accepted once. */
    boolean take(Message.BlockResponse response) {
        Block block = response.block();
        if (response.byId()) {
            return take(block.id());
        }
        for (Iterator<Range> i = ranges.iterator(); i.hasNext(); ) {
            Range range = i.next();
            if (range.take(block)) {
                if (range.isAnswered()) {
                    i.remove();
                }
                return true;
            }
        }
        return false;
    }
}
