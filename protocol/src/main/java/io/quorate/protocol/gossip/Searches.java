package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.Need;
import io.quorate.protocol.limits.Party;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.RoundRobin;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The rule that carries liveness (consensus.md, Search): whatever this replica has needed for Delta, it requests from
 * one party, then from two, four and so on, and from all for as long as the need lasts. It uses nothing that peers
 * claim. Times are counted in the ticks of {@link Repair}. Not thread-safe.
 */
final class Searches {
    /** The rate at which the answers of one attempt are assumed to arrive. */
    private static final long BYTES_PER_MILLI = 8 * 1024;

    /** What each validator adds to an answer about a round, which also allows for the time to verify its votes. */
    private static final long BYTES_PER_VALIDATOR = 8 * 1024;

    private final Peers peers;
    private final PeerLimits limits;
    private final Network network;

    /** One search for each current need, by the name of that need. */
    private final Map<String, Search> searches = new TreeMap<>();

    private long tick;

    private final class Search {
        private final RoundRobin turns = new RoundRobin(limits);
        private final Set<Party> asked = new TreeSet<>();
        private Optional<MissingBlock> missing = Optional.empty();
        private int width = 1;
        private long due = tick + Repair.TICKS_PER_DELTA;
    }

    Searches(Peers peers, PeerLimits limits, Network network) {
        this.peers = peers;
        this.limits = limits;
        this.network = network;
    }

    /** Returns whether nothing was needed at the last tick. */
    boolean isIdle() {
        return searches.isEmpty();
    }

    /** Returns whether a block was needed at the last tick. */
    boolean expects(BlockId block) {
        return !isIdle() && searches.containsKey(new Need.OfBlock(block, Optional.empty()).name());
    }

    /** Returns the blocks that had been needed for Delta at the last tick. */
    List<MissingBlock> missingBlocks() {
        List<MissingBlock> missing = new ArrayList<>();
        searches.values().forEach(search -> search.missing.ifPresent(missing::add));
        return missing;
    }

    /** Counts a tick, ends the searches for what is no longer needed, and sends the requests that are due. */
    void onTick(List<Need> needs, Parameters parameters, ValidatorSet set) {
        tick++;
        Set<String> needed = new TreeSet<>();
        for (Need need : needs) {
            String name = need.name();
            needed.add(name);
            Search search = searches.computeIfAbsent(name, first -> new Search());
            if (search.due <= tick) {
                List<PeerId> routes = search.turns.next(search.width, peers.all());
                routes.forEach(route -> ask(route, need));
                if (need instanceof Need.OfBlock block) {
                    routes.forEach(route -> search.asked.add(limits.party(route)));
                    search.missing = Optional.of(MissingBlock.of(Optional.of(block.block()), search.asked));
                }
                search.width = (int) Math.min(Integer.MAX_VALUE, 2L * search.width);
                search.due = tick + ticksForAnswers(need, routes.size(), parameters, set);
            }
        }
        searches.keySet().retainAll(needed);
    }

    private void ask(PeerId route, Need need) {
        if (need instanceof Need.OfBlock block) {
            // With the certificate, a peer that lacks the block needs it too, and so fetches it for this replica.
            block.certificate().ifPresent(held -> network.send(route, new Message.CertificateMessage(held)));
        }
        network.send(route, need.request());
    }

    private static long ticksForAnswers(Need need, int count, Parameters parameters, ValidatorSet set) {
        long bytes = need instanceof Need.OfBlock ? parameters.limits().bytes() : set.size() * BYTES_PER_VALIDATOR;
        Duration wait = parameters.delta().plusMillis(count * bytes / BYTES_PER_MILLI);
        return wait.multipliedBy(Repair.TICKS_PER_DELTA).dividedBy(parameters.delta());
    }
}
