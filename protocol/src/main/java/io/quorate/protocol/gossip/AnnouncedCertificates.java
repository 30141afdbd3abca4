package io.quorate.protocol.gossip;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.VoteKind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Requests the certificates that validators have announced and that this replica does not form by itself. It asks the
 * first announcer, and the others a round trip later. Only an announcer is asked, and only once, so a false
 * announcement costs one small message to its own sender. Times are in ticks of the {@link Relay}.
 *
 * <p>It keeps two announcements of each validator's node: one of a finalization, and one of another certificate.
 */
final class AnnouncedCertificates {
    /** The wait before a request. The first tick may be partial. */
    private static final int GRACE_TICKS = 2;

    /** Votes for more certificates than this in one tick postpone no further request. */
    private static final int MAX_FORMING = 64;

    private final Network network;

    /** The announcements that were not requested yet, oldest first. */
    private final Map<Source, Waiting> waiting = new LinkedHashMap<>();

    /** The certificates that were requested during the last round trip, with the tick. */
    private final Map<Announcement, Long> requested = new LinkedHashMap<>();

    /** The certificates for which a vote has arrived in this tick. */
    private final Set<Announcement> forming = new LinkedHashSet<>();

    private record Source(PeerId peer, boolean finalization) {}

    private record Waiting(Announcement announcement, long due) {}

    AnnouncedCertificates(Network network) {
        this.network = network;
    }

    /** Records the announcement of a missing certificate. */
    void add(PeerId peer, Announcement announcement, long tick, Predicate<Announcement> isMissing) {
        Source source = new Source(peer, announcement.finalization());
        Waiting earlier = waiting.get(source);
        if (earlier == null || !isMissing.test(earlier.announcement())) {
            waiting.remove(source);
            waiting.put(source, new Waiting(announcement, tick + GRACE_TICKS));
        } else if (announcement.round().isAfter(earlier.announcement().round())) {
            // The wait does not begin again, or a replica would never ask while its peers advance quickly.
            waiting.put(source, new Waiting(announcement, earlier.due()));
        }
    }

    /** Records that a vote has arrived. While votes arrive, the replica will probably form their certificate. */
    void onVote(Subject vote) {
        if (!waiting.isEmpty() && forming.size() < MAX_FORMING) {
            forming.add(new Announcement(vote.round(), vote.kind() == VoteKind.FINALIZE));
        }
    }

    /** Sends the requests that are due. Nothing postpones a request by more than {@code roundTrip} ticks. */
    void onTick(long tick, long roundTrip, Predicate<Announcement> isMissing) {
        requested.values().removeIf(at -> at + roundTrip <= tick);
        waiting.entrySet().removeIf(entry -> {
            Waiting one = entry.getValue();
            if (!isMissing.test(one.announcement())) {
                return true;
            }
            boolean expected = requested.containsKey(one.announcement()) || forming.contains(one.announcement());
            if (tick < one.due() + (expected ? roundTrip : 0)) {
                return false;
            }
            network.send(
                    entry.getKey().peer(),
                    new Message.VoteRequest(one.announcement().round()));
            requested.putIfAbsent(one.announcement(), tick);
            return true;
        });
        forming.clear();
    }

    /** Returns whether nothing waits for a tick. */
    boolean isIdle() {
        return waiting.isEmpty() && requested.isEmpty();
    }
}
