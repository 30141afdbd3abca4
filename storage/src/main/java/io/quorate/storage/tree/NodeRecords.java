package io.quorate.storage.tree;

import io.quorate.protocol.tree.Branch;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.TreeNode;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Reads nodes from numbered parts: files, or chunks of memory. Thread-safe.
 *
 * <pre>
 *   branch:   summary 66 | left address 8 | right address 8 | checksum 4
 *   bucket:   (path 32 | value hash 32)+ | checksum 4
 *   address:  part, 29 bits | number of leaves or 7 for a branch, 3 bits | offset, 32 bits
 * </pre>
 *
 * <p>The checksum is the record's CRC32C, combined with its address.
 */
abstract class NodeRecords {

    static final long EMPTY = 0;
    static final long UNCHANGED = -1;

    private static final int BRANCH = 7;
    private static final int KIND_BITS = 3;
    private static final int BRANCH_BYTES = Branch.SUMMARY_BYTES + 2 * Long.BYTES;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** The content of a part. */
    abstract ByteBuffer part(int number);

    /** The name of a part, for error messages. */
    abstract String name(int number);

    /** @throws TreeDamageException if the record is damaged */
    final TreeNode read(long address) {
        if (address == EMPTY || address == UNCHANGED) {
            return address == EMPTY ? Bucket.EMPTY : TreeNode.UNCHANGED;
        }
        int number = (int) (address >>> (Integer.SIZE + KIND_BITS));
        byte[] record = new byte[length(kind(address))];
        int end = record.length - Integer.BYTES;
        try {
            part(number).get((int) address, record);
            if ((int) INT.get(record, end) != checksum(record, end, address)) {
                throw new TreeDamageException("checksum mismatch in " + name(number) + " at offset " + (int) address);
            }
        } catch (IndexOutOfBoundsException | InternalError e) {
            // After an I/O error, a read of a mapped file returns wrong bytes. Java throws its InternalError only
            // when the exception above is made, so that must happen inside the try, or the error would hit a caller.
            throw new TreeDamageException("cannot read " + name(number) + " at offset " + (int) address);
        }
        return kind(address) == BRANCH ? new StoredBranch(record) : new Bucket(record, kind(address));
    }

    /** The address of a child; {@link #UNCHANGED} unless the node is a stored branch. */
    static long childAddress(TreeNode node, int side) {
        return node instanceof StoredBranch branch
                ? (long) LONG.get(branch.summary(), Branch.SUMMARY_BYTES + side * Long.BYTES)
                : UNCHANGED;
    }

    /** The length of all records of a stored subtree in bytes, or any length above {@code limit}. It reads only the branches. */
    final long size(long address, long limit) {
        if (address == EMPTY || address == UNCHANGED) {
            return 0;
        }
        if (kind(address) != BRANCH || limit < 0) {
            return length(kind(address));
        }
        TreeNode branch = read(address);
        long withLeft = length(BRANCH) + size(childAddress(branch, 0), limit - length(BRANCH));
        return withLeft + size(childAddress(branch, 1), limit - withLeft);
    }

    /** The length that the records of a delta will have, in bytes. */
    static long size(TreeNode delta) {
        if (delta instanceof Branch branch) {
            return length(BRANCH) + size(branch.child(0)) + size(branch.child(1));
        }
        return delta instanceof Bucket bucket ? length(bucket.count()) : 0;
    }

    private static int kind(long address) {
        return (int) (address >>> Integer.SIZE) & BRANCH;
    }

    private static int length(int kind) {
        return (kind == BRANCH ? BRANCH_BYTES : kind * Bucket.LEAF_BYTES) + Integer.BYTES;
    }

    private static int checksum(byte[] record, int length, long address) {
        CRC32C crc = new CRC32C();
        crc.update(record, 0, length);
        return (int) crc.getValue() ^ Long.hashCode(address);
    }

    private final class StoredBranch extends Branch {
        StoredBranch(byte[] record) {
            super(record);
        }

        @Override
        public TreeNode child(int side) {
            return read(childAddress(this, side));
        }
    }

    /** Appends records, and returns their addresses. Not thread-safe. */
    abstract static class Appender {

        private final byte[] record = new byte[length(Bucket.CAPACITY)];

        /** Makes room for a record, and returns its {@link #position}. */
        abstract long reserve(int length);

        /** Writes the record for which room was made. */
        abstract void write(byte[] bytes, int length);

        static long position(int part, int offset) {
            return (long) part << (Integer.SIZE + KIND_BITS) | offset;
        }

        final long append(Bucket bucket) {
            System.arraycopy(bucket.leaves(), 0, record, 0, bucket.count() * Bucket.LEAF_BYTES);
            return bucket.count() == 0 ? EMPTY : finish(bucket.count());
        }

        final long append(Branch branch, long left, long right) {
            System.arraycopy(branch.summary(), 0, record, 0, Branch.SUMMARY_BYTES);
            LONG.set(record, Branch.SUMMARY_BYTES, left);
            LONG.set(record, Branch.SUMMARY_BYTES + Long.BYTES, right);
            return finish(BRANCH);
        }

        private long finish(int kind) {
            int length = length(kind);
            long address = reserve(length) | (long) kind << Integer.SIZE;
            INT.set(record, length - Integer.BYTES, checksum(record, length - Integer.BYTES, address));
            write(record, length);
            return address;
        }
    }
}
