package io.quorate.apps.approvals.node.notify;

import io.quorate.crypto.file.FilePresence;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.errors.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers over a restart which receivers have answered 410. A line has a receiver's name and the hash of its URL, so
 * that another URL is not disabled. The file is separate from the {@link NotificationFile}, since 0.7.0 would discard
 * all queues for one unknown field there. Not thread-safe.
 */
final class DisabledReceivers {
    static final String NAME = "webhooks-disabled";

    private static final Logger LOG = LoggerFactory.getLogger("quorate.webhooks");

    private final Path file;
    private final Set<String> lines = new TreeSet<>();

    DisabledReceivers(Path basePath) {
        this.file = basePath.resolve(NAME);
        try {
            if (FilePresence.exists(file)) {
                lines.addAll(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            LOG.warn("cannot read {} ({}), so disabled webhooks are tried again", file, FileErrors.reason(e));
        }
    }

    private static String line(Receiver receiver) {
        return receiver.name() + " " + Sha256.hash(receiver.url().toString().getBytes(StandardCharsets.UTF_8));
    }

    boolean contains(Receiver receiver) {
        return lines.contains(line(receiver));
    }

    void add(Receiver receiver) {
        lines.add(line(receiver));
        try {
            PrivateFile.replace(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            LOG.warn("cannot write {} ({}), so a restart tries webhook {} again", file, FileErrors.reason(e), receiver);
        }
    }

    void clear() {
        lines.clear();
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("cannot delete {} ({}), so a restart disables its webhooks again", file, FileErrors.reason(e));
        }
    }
}
