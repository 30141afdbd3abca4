package io.quorate.node.health;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * A file that says what modules are running, and so outlasts the process. When its heap is exhausted, Java exits before
 * any code can log that (jvm.options), since a node must not go on with threads that have died. The file is mapped into
 * memory and never synced, so a mark costs no system call. Each slot is used by one thread at a time.
 */
public final class ExecutionMarks {
    static final int SLOTS = 64;

    private static final int SLOT_BYTES = 512;
    private static final int MAX_TEXT = SLOT_BYTES - Short.BYTES;

    private final ByteBuffer slots;
    private final List<String> interrupted;

    private ExecutionMarks(ByteBuffer slots, List<String> interrupted) {
        this.slots = slots;
        this.interrupted = interrupted;
    }

    /** Reads and erases the marks of the previous process. The file is created if it is missing. */
    public static ExecutionMarks open(Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer old = ByteBuffer.allocate(SLOTS * SLOT_BYTES);
            channel.read(old, 0);
            // A full disk must fail here. A write to a mapped hole would fail in the midst of a block.
            for (ByteBuffer zeros = ByteBuffer.allocate(old.capacity()); zeros.hasRemaining(); ) {
                channel.write(zeros, zeros.position());
            }
            return new ExecutionMarks(channel.map(FileChannel.MapMode.READ_WRITE, 0, old.capacity()), texts(old));
        }
    }

    private static List<String> texts(ByteBuffer file) {
        List<String> found = new ArrayList<>();
        for (int at = 0; at < file.capacity(); at += SLOT_BYTES) {
            int length = file.getShort(at);
            if (length > 0 && length <= MAX_TEXT) {
                found.add(StandardCharsets.US_ASCII
                        .decode(file.slice(at + Short.BYTES, length))
                        .toString());
            }
        }
        // Anything else is damage.
        return found.stream().filter(text -> text.matches("[ -~]+")).toList();
    }

    /** What the previous process was running when it ended. */
    List<String> interrupted() {
        return interrupted;
    }

    void mark(int slot, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        int length = Math.min(bytes.length, MAX_TEXT);
        slots.put(slot * SLOT_BYTES + Short.BYTES, bytes, 0, length);
        slots.putShort(slot * SLOT_BYTES, (short) length);
    }

    void erase(int slot) {
        slots.putShort(slot * SLOT_BYTES, (short) 0);
    }
}
