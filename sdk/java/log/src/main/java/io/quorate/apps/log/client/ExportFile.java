package io.quorate.apps.log.client;

import io.quorate.protocol.types.Receipt;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The format of an exported log: a first line, and then receipts, each after its length (log.md, Export). */
public final class ExportFile {
    private static final byte[] FIRST_LINE = "quorate log export 1\n".getBytes(StandardCharsets.US_ASCII);

    private ExportFile() {}

    public static void begin(DataOutputStream out) throws IOException {
        out.write(FIRST_LINE);
    }

    public static void add(DataOutputStream out, byte[] receipt) throws IOException {
        out.writeInt(receipt.length);
        out.write(receipt);
    }

    /** Reads the first line, and returns whether it is that of an export. */
    public static boolean begins(DataInputStream in) throws IOException {
        return Arrays.equals(in.readNBytes(FIRST_LINE.length), FIRST_LINE);
    }

    /**
     * Reads the next receipt; empty at the end of the file.
     *
     * @throws EOFException if the file ends within a receipt, or states an impossible length
     */
    static Optional<byte[]> next(DataInputStream in) throws IOException {
        int first = in.read();
        if (first < 0) {
            return Optional.empty();
        }
        int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
        if (length < 0 || length > Receipt.MAX_BYTES_WITH_PARTS) {
            throw new EOFException();
        }
        byte[] receipt = new byte[length];
        in.readFully(receipt);
        return Optional.of(receipt);
    }
}
