package io.quorate.storage.snapshot;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.port.LeafSet;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.storage.BasePath;
import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A hash table in a temporary file, with the whole SHA-256 hash of each leaf. The path chooses the bucket, and a full
 * bucket drops the leaf, so a lookup takes one read, whatever the paths are. The file has a section for each first byte
 * of a path. Only the section that is being filled is in memory.
 */
final class LeafFile implements LeafSet, AutoCloseable {
    private static final String NAME = "leaves";
    private static final int SECTIONS = 1 << Byte.SIZE;
    private static final int BUCKET_BYTES = 16 * Hash.SIZE;

    /** Then one leaf in 200 is dropped. */
    private static final int LEAVES_PER_BUCKET = 10;

    /** A section of 8 MiB, which suffices for 40 million leaves. */
    private static final int MAX_BUCKETS = 1 << 14;

    private final FileDirectory directory;
    private final FileDirectory.Handle file;
    private final byte[] section;
    private final byte[] bucket = new byte[BUCKET_BYTES];
    private final byte[] hash = new byte[Hash.SIZE];
    private int sectionsWritten;

    LeafFile(FileDirectory directory, long expected) {
        this.directory = directory;
        this.section =
                new byte[(int) Math.min(MAX_BUCKETS, expected / SECTIONS / LEAVES_PER_BUCKET + 1) * BUCKET_BYTES];
        try {
            this.file = directory.create(NAME);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void add(LeafChange leaf) {
        try {
            for (; sectionsWritten < sectionOf(leaf); sectionsWritten++) {
                file.write(ByteBuffer.wrap(section), (long) sectionsWritten * section.length);
                Arrays.fill(section, (byte) 0);
            }
        } catch (IOException e) {
            throw failed(e);
        }
        int free = find(section, offsetOf(leaf), new byte[Hash.SIZE]);
        if (free >= 0) {
            Sha256.hashInto(leaf.bytes(), section, free);
        }
    }

    @Override
    public boolean contains(LeafChange leaf) {
        Sha256.hashInto(leaf.bytes(), hash, 0);
        if (sectionOf(leaf) >= sectionsWritten) {
            return find(section, offsetOf(leaf), hash) >= 0;
        }
        try {
            file.read(ByteBuffer.wrap(bucket), (long) sectionOf(leaf) * section.length + offsetOf(leaf));
        } catch (IOException e) {
            throw failed(e);
        }
        return find(bucket, 0, hash) >= 0;
    }

    private static int sectionOf(LeafChange leaf) {
        return Byte.toUnsignedInt(leaf.bytes()[0]);
    }

    /** Where the bucket of a leaf begins in its section. */
    private int offsetOf(LeafChange leaf) {
        return Math.floorMod(ByteBuffer.wrap(leaf.bytes()).getInt(1), section.length / BUCKET_BYTES) * BUCKET_BYTES;
    }

    /** The offset of a hash in the bucket that begins at {@code from}, or -1. */
    private static int find(byte[] bytes, int from, byte[] wanted) {
        for (int at = from; at < from + BUCKET_BYTES; at += Hash.SIZE) {
            if (bytes[at] == wanted[0] && Arrays.equals(bytes, at, at + Hash.SIZE, wanted, 0, Hash.SIZE)) {
                return at;
            }
        }
        return -1;
    }

    private StorageException failed(IOException e) {
        return new StorageException("cannot use " + directory.describe(NAME) + BasePath.advised(e), e);
    }

    /** Deletes the file. */
    @Override
    public void close() {
        try {
            file.close();
            directory.delete(NAME);
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
