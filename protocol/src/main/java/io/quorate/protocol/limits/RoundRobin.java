package io.quorate.protocol.limits;

import io.quorate.protocol.types.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses whom to ask next (network.md, Parties). The parties take turns in the order of their names, and the routes of
 * a party alternate. Whatever other peers do, a party that stays connected is chosen before any other is chosen twice,
 * and a route that stays open is used once in each pass over its party's routes. Not thread-safe.
 */
public final class RoundRobin {
    private final PeerLimits limits;

    /** The routes that are left in the current pass of each party. A route that opens meanwhile waits for the next. */
    private final Map<Party, Deque<PeerId>> passes = new TreeMap<>();

    private Optional<Party> last = Optional.empty();

    /** Creates an order that begins with the first party. */
    public RoundRobin(PeerLimits limits) {
        this.limits = limits;
    }

    /**
     * Returns one route to each of the next {@code count} parties, or to all if there are fewer.
     *
     * @param candidates the routes that may be chosen, in the order in which a new pass takes them
     */
    public List<PeerId> next(int count, Collection<PeerId> candidates) {
        TreeMap<Party, List<PeerId>> routes = new TreeMap<>();
        for (PeerId peer : candidates) {
            routes.computeIfAbsent(limits.party(peer), first -> new ArrayList<>())
                    .add(peer);
        }
        List<PeerId> chosen = new ArrayList<>();
        while (chosen.size() < Math.min(count, routes.size())) {
            Map.Entry<Party, List<PeerId>> next = last.map(routes::higherEntry).orElseGet(routes::firstEntry);
            last = Optional.of(next.getKey());
            chosen.add(nextRoute(next.getKey(), next.getValue()));
        }
        return chosen;
    }

    private PeerId nextRoute(Party party, List<PeerId> open) {
        Deque<PeerId> pass = passes.computeIfAbsent(party, first -> new ArrayDeque<>());
        pass.retainAll(open);
        if (pass.isEmpty()) {
            pass.addAll(open);
        }
        return pass.removeFirst();
    }
}
