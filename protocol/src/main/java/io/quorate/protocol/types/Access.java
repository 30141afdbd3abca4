package io.quorate.protocol.types;

import java.util.Locale;

/** Who may connect to a chain's nodes and send transactions. */
public enum Access {
    /** Only the keys of members. */
    MEMBERS,
    /** Also any other key, as a guest. Only for development chains. */
    OPEN;

    /** The name in a genesis file. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
