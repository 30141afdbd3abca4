package io.quorate.protocol.types;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import java.util.Optional;

/**
 * A module as genesis names it.
 *
 * @param settings the module's settings message, encoded; empty for its defaults
 * @param jar the code of a third party's module; empty for a built-in one
 */
public record ModuleSpec(String name, int version, ByteString settings, Optional<Jar> jar) {
    /**
     * The jar that the members agreed on.
     *
     * @param hash SHA-256 of the file
     * @param schema an encoded {@code quorate.chain.Schema}, so that clients need no jar
     */
    public record Jar(Hash hash, ByteString schema) {}
}
