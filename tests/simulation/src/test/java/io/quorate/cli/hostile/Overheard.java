package io.quorate.cli.hostile;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The valid messages that the attacker has received from honest nodes, and can replay or alter. Thread-safe. */
final class Overheard {
    private static final int KEPT_OF_A_KIND = 64;

    private final Recent<Vote> votes = new Recent<>();
    private final Recent<Certificate> certificates = new Recent<>();
    private final Recent<Message.ProposalMessage> proposals = new Recent<>();
    private volatile Optional<SnapshotContent.Reply> offer = Optional.empty();

    /** The newest items of a kind. */
    static final class Recent<T> {
        private final List<T> items = new ArrayList<>();
        private int turn;

        private synchronized void add(T item) {
            items.add(item);
            if (items.size() > KEPT_OF_A_KIND) {
                items.remove(0);
            }
        }

        /** Returns each item in turn. */
        synchronized Optional<T> next() {
            return items.isEmpty() ? Optional.empty() : Optional.of(items.get(Math.floorMod(turn++, items.size())));
        }

        synchronized Optional<T> newest() {
            return items.isEmpty() ? Optional.empty() : Optional.of(items.get(items.size() - 1));
        }
    }

    /** Whether a long message of this kind is worth the time to decode it. */
    boolean wants(MessageKind kind) {
        return kind == MessageKind.PROPOSAL || (kind == MessageKind.SNAPSHOT && offer.isEmpty());
    }

    void add(Message message) {
        message.carriedVote().ifPresent(votes::add);
        if (message instanceof Message.CertificateMessage shown) {
            certificates.add(shown.certificate());
        } else if (message instanceof Message.ProposalMessage proposal) {
            proposals.add(proposal);
            proposal.entry().ifPresent(certificates::add);
        } else if (message instanceof Message.SnapshotMessage snapshot
                && SnapshotContent.decode(snapshot.content()) instanceof SnapshotContent.Reply reply
                && reply.offer().isPresent()) {
            offer = Optional.of(reply);
        }
    }

    Recent<Vote> votes() {
        return votes;
    }

    Recent<Certificate> certificates() {
        return certificates;
    }

    Recent<Message.ProposalMessage> proposals() {
        return proposals;
    }

    /** A node's reply that offers a snapshot. */
    Optional<SnapshotContent.Reply> offer() {
        return offer;
    }
}
