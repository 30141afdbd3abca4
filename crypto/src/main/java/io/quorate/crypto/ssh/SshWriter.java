package io.quorate.crypto.ssh;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Writes the data types of RFC 4251, section 5. */
final class SshWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    SshWriter bytes(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    SshWriter uint32(int number) {
        return bytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    SshWriter string(byte[] bytes) {
        return uint32(bytes.length).bytes(bytes);
    }

    SshWriter name(String name) {
        return string(name.getBytes(StandardCharsets.ISO_8859_1));
    }

    byte[] toBytes() {
        return out.toByteArray();
    }
}
