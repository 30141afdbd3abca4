package io.quorate.protocol.gossip;

import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The requests that this replica has not answered yet (consensus.md, Requests). One is <i>due</i> if it only waits until its
 * peer can be served, and otherwise waits for its item. When a member has too many, it loses its oldest. Not thread-safe.
 */
final class StandingRequests {
    /** @param message a {@link Message.BlockRequest} or a {@link Message.VoteRequest} */
    record Request(PeerId peer, Message message) {}

    /** @param arrivedIn the round of this replica when the request was last made */
    private record Standing(Round arrivedIn, Lease slot) {}

    private final PeerLimits limits;
    private final Capacity slots = new Capacity(Resource.QUEUED_REQUESTS.limit());

    @SuppressWarnings("HashKeys") // the slots bound the keys that one member can make collide
    private final Map<Request, Standing> all = new LinkedHashMap<>();

    @SuppressWarnings("HashKeys") // likewise
    private final Set<Request> due = new LinkedHashSet<>();

    StandingRequests(PeerLimits limits) {
        this.limits = limits;
    }

    /** Adds a request, or merges it with an equal one. */
    void add(Request request, Round current) {
        Standing earlier = all.get(request);
        if (earlier != null) {
            all.put(request, new Standing(current, earlier.slot()));
            return;
        }
        slots.reserve(limits.connection(request.peer()), 1, () -> remove(request))
                .ifPresent(slot -> {
                    // A scope can replace only those of its own leases that are idle.
                    slot.mark(Lease.State.IDLE);
                    all.put(request, new Standing(current, slot));
                });
    }

    void setDue(Request request, boolean isDue) {
        if (isDue && all.containsKey(request)) {
            due.add(request);
        } else {
            due.remove(request);
        }
    }

    /** Makes the requests for an item that has arrived due. */
    void setDue(Predicate<Message> isAnswerable) {
        for (Request request : all.keySet()) {
            if (isAnswerable.test(request.message())) {
                due.add(request);
            }
        }
    }

    boolean hasDue() {
        return !due.isEmpty();
    }

    /** Returns the requests that are due, oldest first. */
    List<Request> due() {
        return List.copyOf(due);
    }

    void remove(Request request) {
        Standing standing = all.remove(request);
        if (standing != null) {
            standing.slot().close();
            due.remove(request);
        }
    }

    void removeAllOf(PeerId peer, Predicate<Message> which) {
        if (all.isEmpty()) {
            return;
        }
        removeIf(entry ->
                entry.getKey().peer().equals(peer) && which.test(entry.getKey().message()));
    }

    /** Removes the requests that still wait for their item, although a later round than that of their arrival is final. */
    void expire(Round finalized) {
        removeIf(entry -> finalized.isAfter(entry.getValue().arrivedIn()) && !due.contains(entry.getKey()));
    }

    private void removeIf(Predicate<Map.Entry<Request, Standing>> condition) {
        List<Request> ended = new ArrayList<>();
        all.entrySet().stream().filter(condition).forEach(entry -> ended.add(entry.getKey()));
        ended.forEach(this::remove);
    }
}
