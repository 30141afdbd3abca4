package io.quorate.cli.hostile;

import io.quorate.network.p2p.identity.Identity;
import java.util.Locale;

/**
 * One way to abuse one kind of frame, message or operation.
 *
 * @param kind one of {@link Attacks#kinds()}
 */
record Attack(String kind, Manner manner, Delivery delivery, Source source) {
    /** What the attacker does with a kind. */
    enum Manner {
        /** It sends new and valid items that cost the receiver as much as possible. */
        VALID,
        /** It sends the same item again and again. */
        REPEATED,
        /** It sends items that pass as many checks as possible before they are refused. */
        REFUSED,
        /** It sends items that the receiver passes on to other honest nodes. */
        RELAYED
    }

    /** Where the items of an attack go. */
    enum Delivery {
        /** Each item replaces the attacker's part of the handshake of a new connection. */
        HANDSHAKE,
        /** The items follow a correct handshake. */
        CONNECTION,
        /** The items follow a correct handshake, and are new transactions that blocks may include. */
        CHAIN
    }

    /** Creates the items of an attack. Thread-safe. */
    interface Source {
        /**
         * The frames of the next item; none if the attacker must first overhear something.
         *
         * @param sender the keys of the connection that will carry it
         */
        byte[] next(Identity sender);
    }

    @Override
    public String toString() {
        return kind + " (" + manner.name().toLowerCase(Locale.ROOT) + ")";
    }
}
