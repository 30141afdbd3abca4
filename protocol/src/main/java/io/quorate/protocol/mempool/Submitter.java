package io.quorate.protocol.mempool;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.Transaction;

/** Who is responsible for a transaction: the member that owns the sending key, or else the key itself. */
public sealed interface Submitter {
    /** The submitter of a transaction that counts against this share. */
    static Submitter of(Share share, Transaction transaction) {
        return share.member().isEmpty() ? new Guest(transaction.sender()) : new Member(share.member());
    }

    /** The submitter as messages name it: {@code member NAME} or {@code guest ADDRESS}. */
    String label();

    /** A member, with all its keys. */
    record Member(String name) implements Submitter {
        @Override
        public String label() {
            return "member " + name;
        }
    }

    /** A key that belongs to no member. */
    record Guest(PublicKey key) implements Submitter {
        @Override
        public String label() {
            return "guest " + key.address().toHex();
        }
    }
}
