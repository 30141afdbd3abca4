package io.quorate.apps.approvals.node.notify;

import java.net.URI;
import java.util.Optional;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/** A webhook of the operator. Its URL and its key are secrets, so its text is only its name. */
public final class Receiver {
    enum Format {
        STANDARD,
        SLACK
    }

    private final String name;
    private final URI url;
    private final Optional<SecretKey> key;

    /** The key is present for the format of Standard Webhooks, and absent for a chat. */
    Receiver(String name, URI url, Optional<SecretKey> key) {
        this.name = name;
        this.url = url;
        this.key = key;
    }

    public String name() {
        return name;
    }

    Format format() {
        return key.isPresent() ? Format.STANDARD : Format.SLACK;
    }

    URI url() {
        return url;
    }

    Optional<SecretKey> key() {
        return key;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Receiver that && name.equals(that.name) && url.equals(that.url) && key.equals(that.key);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
