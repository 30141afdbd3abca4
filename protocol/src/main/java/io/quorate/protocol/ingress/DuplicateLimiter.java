package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts how often one peer sends the same old message (network.md, Defence). Duplicates of recent messages are normal
 * in gossip. A message far behind this node's finality is sent at most twice by an honest peer, unless that peer is cut
 * off and repeats everything it has.
 *
 * <p>At most {@link #CAPACITY} messages are remembered, the least recently received is forgotten first. A peer that cycles
 * through more of them is not detected, and only subject to the general rate limit. Not thread-safe.
 */
final class DuplicateLimiter {
    /** Messages at most this many views behind finality are recent: in transit, or an answer to a recent status. */
    static final int VIEWS_BEHIND = 64;

    /** How often a peer may send the same old message. */
    static final int MAX_DUPLICATES = 2;

    /** Maximum number of old messages that are remembered. */
    static final int CAPACITY = 1_024;

    private final Map<MessageKey, Integer> counts = new LinkedHashMap<>(16, 0.75f, true);

    /** Identifies a message. The validator is -1 for certificates and proposals: there is one for each subject. */
    private record MessageKey(Subject subject, Kind kind, int validator) implements Comparable<MessageKey> {
        private static final Comparator<MessageKey> ORDER = Comparator.comparing(MessageKey::subject)
                .thenComparing(MessageKey::kind)
                .thenComparingInt(MessageKey::validator);

        /**
         * Lets the hash map sort colliding keys, so that an attacker cannot slow it down with ids of equal hash codes.
         */
        @Override
        public int compareTo(MessageKey other) {
            return ORDER.compare(this, other);
        }
    }

    private enum Kind {
        VOTE,
        CERTIFICATE,
        PROPOSAL
    }

    /** Counts a message; true if it is old and the peer has sent it {@link #MAX_DUPLICATES} times before. */
    boolean isRepeatedTooOften(Message message, Round finalized) {
        Optional<MessageKey> old =
                key(message).filter(key -> isOld(key.subject().round(), finalized));
        if (old.isEmpty()) {
            return false;
        }
        int times = counts.merge(old.get(), 1, (before, one) -> Math.min(before + one, MAX_DUPLICATES + 1));
        if (counts.size() > CAPACITY) {
            counts.remove(counts.keySet().iterator().next());
        }
        return times > MAX_DUPLICATES;
    }

    private static boolean isOld(Round round, Round finalized) {
        long epochs = finalized.epoch().number() - round.epoch().number();
        long views = finalized.view().number() - (epochs == 0 ? round.view().number() : 0);
        return epochs > 1 || (epochs >= 0 && views > VIEWS_BEHIND);
    }

    private static Optional<MessageKey> key(Message message) {
        if (message instanceof Message.VoteMessage cast) {
            return Optional.of(new MessageKey(
                    cast.vote().subject(), Kind.VOTE, cast.vote().validator().number()));
        }
        if (message instanceof Message.CertificateMessage certificateMessage) {
            return Optional.of(new MessageKey(certificateMessage.certificate().subject(), Kind.CERTIFICATE, -1));
        }
        if (message instanceof Message.ProposalMessage proposalMessage) {
            return Optional.of(new MessageKey(proposalMessage.proposal().vote().subject(), Kind.PROPOSAL, -1));
        }
        return Optional.empty();
    }
}
