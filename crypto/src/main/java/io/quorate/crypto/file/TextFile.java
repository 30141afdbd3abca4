package io.quorate.crypto.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Reads text files that a person may have saved with an editor. Some editors and shells, mostly on Windows, put an
 * invisible <i>byte order mark</i> before the text, or encode the text in UTF-16.
 */
public final class TextFile {
    private static final byte[] UTF_8_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};
    private static final byte[] UTF_16_BIG_ENDIAN_MARK = {(byte) 0xfe, (byte) 0xff};
    private static final byte[] UTF_16_LITTLE_ENDIAN_MARK = {(byte) 0xff, (byte) 0xfe};

    private TextFile() {}

    /**
     * Reads a file, without its byte order mark.
     *
     * @throws FileSystemException with a reason in words, if it is in UTF-16 or has more than {@code limit} bytes
     */
    public static byte[] read(Path file, int limit) throws IOException {
        return content(SmallFile.read(file, limit), file.toString());
    }

    /**
     * Returns a text without its byte order mark.
     *
     * @param name name of the source in the exception
     * @throws FileSystemException with a reason in words, if it is in UTF-16
     */
    public static byte[] content(byte[] bytes, String name) throws FileSystemException {
        if (isUtf16(bytes)) {
            throw new FileSystemException(name, null, "it is encoded in UTF-16: save it as UTF-8");
        }
        return toUtf8(bytes);
    }

    /** Returns a text without its byte order mark, and in UTF-8 even if that mark was the one of UTF-16. */
    public static byte[] toUtf8(byte[] bytes) {
        if (isUtf16(bytes)) {
            return new String(bytes, StandardCharsets.UTF_16).getBytes(StandardCharsets.UTF_8);
        }
        return startsWith(bytes, UTF_8_MARK) ? Arrays.copyOfRange(bytes, UTF_8_MARK.length, bytes.length) : bytes;
    }

    /**
     * Checks a document whose format allows no byte order mark.
     *
     * @throws IllegalArgumentException with a reason in words, if it has one
     */
    public static void requireNoMark(byte[] bytes) {
        if (hasMark(bytes)) {
            throw new IllegalArgumentException("it begins with a byte order mark: save it as UTF-8 without one");
        }
    }

    /** Whether the bytes begin with a byte order mark. No Protobuf message does. */
    private static boolean hasMark(byte[] bytes) {
        return isUtf16(bytes) || startsWith(bytes, UTF_8_MARK);
    }

    private static boolean isUtf16(byte[] bytes) {
        return startsWith(bytes, UTF_16_BIG_ENDIAN_MARK) || startsWith(bytes, UTF_16_LITTLE_ENDIAN_MARK);
    }

    private static boolean startsWith(byte[] bytes, byte[] mark) {
        return bytes.length >= mark.length && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
    }
}
