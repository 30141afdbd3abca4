package io.quorate.modules.log;

import io.quorate.chain.builtin.SideReader;
import io.quorate.chain.builtin.SideStore;
import io.quorate.chain.builtin.SideWriter;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleFrontier;
import io.quorate.crypto.merkle.MerkleProof;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.modules.proto.LogProto.Log;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Merkle tree of a log (log.md, The tree). The state commits to its root, and to the frontier of its deleted leaves. A node derives the
 * frontier of all leaves, and the roots of the complete subtrees that have at least a group. Lower ones are computed from the entries.
 */
final class LogTree {
    private static final byte FRONTIER = 'f';
    private static final byte SUBTREES = 's';

    private LogTree() {}

    static long size(Log head) {
        return head.hasTree() ? head.getNewest() + 1 - head.getTree().getFirst() : 0;
    }

    /** The index of the first entry that is in the tree and not deleted. */
    static long firstKept(Log head) {
        return Math.max(head.getOldest(), head.getTree().getFirst());
    }

    static MerkleFrontier frontier(SideReader state, String log, Log head) {
        if (!head.hasTree()) {
            return new MerkleFrontier();
        }
        return state.get(LogIndexes.MUTABLE, frontierKey(log))
                .filter(bytes -> bytes.length == Long.bitCount(size(head)) * Hash.SIZE)
                .map(bytes -> MerkleFrontier.of(size(head), bytes))
                .filter(frontier -> frontier.root().equals(root(head)))
                .orElseThrow(() -> state.damaged("the tree of the log " + log + " does not match its root"));
    }

    static Hash root(Log head) {
        return Hash.of(head.getTree().getRoot().toByteArray());
    }

    static void storeFrontier(SideWriter state, String log, MerkleFrontier frontier) {
        state.put(LogIndexes.MUTABLE, frontierKey(log), frontier.toBytes());
    }

    static MerkleFrontier deletedFrontier(StateReader state, String log, Log head) {
        return MerkleFrontier.of(
                firstKept(head) - head.getTree().getFirst(),
                state.getOrDefault(LogTables.EDGES, log).getHashes().toByteArray());
    }

    /** Adds an entry to the frontier, and stores the subtrees that it completes. */
    static void add(SideWriter state, String log, MerkleFrontier frontier, HashedEntry entry) {
        List<Hash> completed = frontier.add(entry.hash());
        if (completed.size() > Segments.GROUP_HEIGHT) {
            ByteBuffer roots = ByteBuffer.allocate((completed.size() - Segments.GROUP_HEIGHT) * Hash.SIZE);
            completed.subList(Segments.GROUP_HEIGHT, completed.size()).forEach(root -> roots.put(root.toBytes()));
            state.put(LogIndexes.IMMUTABLE, subtreesKey(log, frontier.size()), roots.array());
        }
    }

    /** Adds an entry to the frontier of the deleted ones, which takes the place of the subtrees that it completes. */
    static void delete(SideStore state, String log, MerkleFrontier deleted, HashedEntry entry) {
        if (deleted.add(entry.hash()).size() > Segments.GROUP_HEIGHT) {
            state.delete(LogIndexes.IMMUTABLE, subtreesKey(log, deleted.size()));
        }
    }

    private static byte[] frontierKey(String log) {
        return LogIndexes.key(FRONTIER, Encoding.utf8(log));
    }

    private static byte[] subtreesKey(String log, long end) {
        return LogIndexes.key(SUBTREES, Segments.key(log, end));
    }

    /** Whether an audit path leads from an entry to the root. */
    static boolean proves(Log head, long index, byte[] hash, List<Hash> path) {
        return head.getTree().getRoot().size() == Hash.SIZE
                && head.getTree().getFirst() >= 1
                && index >= head.getTree().getFirst()
                && MerkleProof.proves(root(head), hash, index - head.getTree().getFirst(), size(head), path);
    }

    /** Finds the audit paths of one log, and remembers what they have in common. Not thread-safe. */
    static final class Paths {
        private final SideReader state;
        private final String log;
        private final Log head;
        private final LogEntries entries;
        private final MerkleFrontier all;
        private final MerkleFrontier deleted;
        private final Map<Long, Optional<byte[]>> stored = new LinkedHashMap<>();

        Paths(SideReader state, String log, Log head, LogEntries entries) {
            this.state = state;
            this.log = log;
            this.head = head;
            this.entries = entries;
            this.all = frontier(state, log, head);
            this.deleted = deletedFrontier(state, log, head);
        }

        /** The path is checked, so that a damaged node never gives a false proof. */
        List<Hash> of(HashedEntry entry) {
            List<Hash> path = MerkleTree.path(entry.index() - head.getTree().getFirst(), size(head), this::subtree);
            if (!proves(head, entry.index(), entry.hash(), path)) {
                throw state.damaged("entry " + entry.index() + " of the log " + log + " does not match its tree");
            }
            return path;
        }

        private Hash subtree(int height, long end) {
            return all.subtree(height, end)
                    .or(() -> deleted.subtree(height, end))
                    .orElseGet(() -> height < Segments.GROUP_HEIGHT ? computed(height, end) : read(height, end));
        }

        private Hash computed(int height, long end) {
            return height == 0
                    ? MerkleTree.leafHash(
                            entries.require(head.getTree().getFirst() + end - 1).hash())
                    : MerkleTree.nodeHash(subtree(height - 1, end - (1L << (height - 1))), subtree(height - 1, end));
        }

        private Hash read(int height, long end) {
            int from = (height - Segments.GROUP_HEIGHT) * Hash.SIZE;
            return stored.computeIfAbsent(end, _ -> state.get(LogIndexes.IMMUTABLE, subtreesKey(log, end)))
                    .filter(roots -> roots.length >= from + Hash.SIZE)
                    .map(roots -> Hash.of(Arrays.copyOfRange(roots, from, from + Hash.SIZE)))
                    .orElseThrow(() -> state.damaged("a part of the tree of the log " + log + " is missing"));
        }
    }
}
