package io.quorate.storage.tree;

import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The mapped file of one checkpoint: {@linkplain NodeRecords records}, then a {@link Footer}. Reference-counted;
 * thread-safe.
 */
final class TreeFile {

    private static final String PREFIX = "tree-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9]{9}");

    private final FileDirectory.Mapping mapping;
    private final Footer footer;
    private final AtomicInteger references = new AtomicInteger(1);

    /**
     * These fields in order, then their CRC32C. Of {@code swept}, only the slices stand in its place. Its units, unless they are 0, come
     * before all other fields.
     *
     * @param root the address of the root node
     * @param swept see {@link Sweep#end}
     * @param oldest the number of the oldest file that this tree needs
     * @param content the CRC32C of all records, which identifies the file
     * @param previous the same of the file before, so that files of different databases cannot be mixed
     */
    record Footer(long root, SweepPosition swept, int number, int oldest, int content, int previous) {

        static final Footer NONE = new Footer(NodeRecords.EMPTY, SweepPosition.START, 0, 1, 0, 0);
        private static final int BYTES = 2 * Long.BYTES + 5 * Integer.BYTES;

        ByteBuffer encode() {
            ByteBuffer out = ByteBuffer.allocate(Long.BYTES + BYTES);
            if (swept.units() != 0) {
                out.putLong(swept.units());
            }
            out.putLong(root)
                    .putLong(swept.slices())
                    .putInt(number)
                    .putInt(oldest)
                    .putInt(content)
                    .putInt(previous);
            CRC32C crc = new CRC32C();
            crc.update(out.array(), 0, out.position());
            return out.putInt((int) crc.getValue()).flip();
        }

        static Optional<Footer> decode(ByteBuffer file) {
            return decode(file, BYTES).or(() -> decode(file, Long.BYTES + BYTES));
        }

        private static Optional<Footer> decode(ByteBuffer file, int length) {
            if (file.limit() < length) {
                return Optional.empty();
            }
            ByteBuffer in = file.slice(file.limit() - length, length);
            long units = length == BYTES ? 0 : in.getLong();
            Footer footer = new Footer(
                    in.getLong(),
                    new SweepPosition(in.getLong(), units),
                    in.getInt(),
                    in.getInt(),
                    in.getInt(),
                    in.getInt());
            return footer.encode().equals(in.rewind()) ? Optional.of(footer) : Optional.empty();
        }
    }

    private TreeFile(FileDirectory.Mapping mapping, Footer footer) {
        this.mapping = mapping;
        this.footer = footer;
    }

    /** @throws TreeDamageException if the file is missing, or its footer is damaged */
    static TreeFile open(FileDirectory directory, int number) throws IOException {
        if (!directory.exists(name(number))) {
            throw new TreeDamageException(name(number) + " is missing");
        }
        FileDirectory.Mapping mapping = directory.map(name(number));
        try {
            return new TreeFile(mapping, footerOf(mapping.bytes(), number));
        } catch (TreeDamageException e) {
            mapping.unmap().run();
            throw e;
        }
    }

    private static Footer footerOf(ByteBuffer file, int number) {
        try {
            return Footer.decode(file)
                    .filter(found -> found.number() == number)
                    .orElseThrow(() -> new TreeDamageException(name(number) + " has an invalid footer"));
        } catch (InternalError e) {
            // An I/O error, which Java reports late: see NodeRecords.read.
            throw new TreeDamageException(name(number) + " has an unreadable footer");
        }
    }

    static String name(int number) {
        return String.format(Locale.ROOT, "%s%09d", PREFIX, number);
    }

    /** The numbers of a directory's tree files, ascending. */
    static List<Integer> numbers(FileDirectory directory) throws IOException {
        return directory.list().stream()
                .filter(NAME.asMatchPredicate())
                .map(name -> Integer.parseInt(name.substring(PREFIX.length())))
                .sorted()
                .toList();
    }

    Footer footer() {
        return footer;
    }

    ByteBuffer bytes() {
        return mapping.bytes();
    }

    void retain() {
        references.incrementAndGet();
    }

    void release() {
        if (references.decrementAndGet() == 0) {
            mapping.unmap().run();
        }
    }
}
