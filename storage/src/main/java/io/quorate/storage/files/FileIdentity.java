package io.quorate.storage.files;

/**
 * What tells a file from a copy of it. Renaming a file, changing its owner and mounting its disk elsewhere keep both numbers. So does a
 * snapshot of the whole disk.
 *
 * @param createdNanos the time of its creation since 1970. A file that is restored in place of a deleted one often gets the same inode
 */
public record FileIdentity(long inode, long createdNanos) {
    public static final FileIdentity UNKNOWN = new FileIdentity(0, 0);
}
