package io.quorate.cli.options;

import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads an SSH public key from the file that an option names. */
public final class SshKeyFiles {
    /** Enough for a certificate or a private RSA key, so that these are refused for what they are. */
    private static final int MAX_BYTES = 64 * 1024;

    private SshKeyFiles() {}

    /**
     * Reads a {@code .pub} file.
     *
     * @throws OperatorException if it cannot be read, or holds anything but a public key of an accepted type
     */
    public static SshPublicKey read(String option, Path file) {
        String text;
        try {
            text = new String(TextFile.read(file, MAX_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw OperatorException.usage(option + ": cannot read " + file + ": " + FileErrors.reason(e));
        }
        return OperatorException.check(option + " " + file + ": ", () -> SshPublicKey.parse(text));
    }
}
