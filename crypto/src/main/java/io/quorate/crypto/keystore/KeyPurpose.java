package io.quorate.crypto.keystore;

import java.util.Locale;
import java.util.Optional;

/** The purpose of a key. A key has one purpose (validators.md, Keys). */
public enum KeyPurpose {
    /** Identifies the node to its peers. */
    NODE,
    /** Signs a validator's votes. */
    CONSENSUS,
    /** Signs the transactions that a node sends for its member, such as the requests of a validator about itself. */
    OPERATOR,
    /** Signs an instance's transactions. */
    INSTANCE,
    /** Signs a member's requests, such as the approval of a proposal. Kept offline: no node needs it. */
    OWNER,

    /** Decrypts what a member may read of private logs. It signs nothing: the keys for that are derived from its seed. */
    READER;

    /** The word in files and on the command line: for example {@code node}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<KeyPurpose> byId(String id) {
        for (KeyPurpose purpose : values()) {
            if (purpose.id().equals(id)) {
                return Optional.of(purpose);
            }
        }
        return Optional.empty();
    }
}
