package io.quorate.protocol.gossip;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.Timers;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Requests missing blocks and certificates, from one peer after another. See consensus.md, Fetch.
 *
 * <p>A missing block is requested after a short delay: usually its proposal is in transit, and an immediate request
 * would transfer every large block twice. Certificates are requested at once, and so is the parent of a requested
 * block.
 *
 * <p>When the table is full, the entry with most failed attempts is dropped. If it is still needed, the caller will ask
 * for it again.
 */
public final class Fetcher {
    private static final int MAX_PENDING = 256;
    private static final int MAX_ATTEMPTS = 40;

    private final Peers peers;
    private final Predicate<PeerId> isValidator;
    private final Network network;
    private final Timers timers;

    private final Map<Item, Attempts> pending = new LinkedHashMap<>();
    private Duration grace;
    private Duration interval;
    private boolean armed;

    private sealed interface Item {
        record Certificates(Round round) implements Item {}

        record Body(BlockId block) implements Item {}
    }

    private static final class Attempts {
        /** The item is no longer needed once a later round is final. */
        private final Round round;

        private final Optional<PeerId> first;
        private int count;
        /** Whether the last request was sent between two timers. The next timer then comes too soon to repeat it. */
        private boolean early;

        Attempts(Round round, Optional<PeerId> first) {
            this.round = round;
            this.first = first;
        }
    }

    /**
     * Creates a fetcher that first requests a block after an eighth of {@code delta}, and repeats each request after
     * every half.
     */
    public Fetcher(Peers peers, Predicate<PeerId> isValidator, Network network, Timers timers, Duration delta) {
        this.peers = peers;
        this.isValidator = isValidator;
        this.network = network;
        this.timers = timers;
        setDelta(delta);
    }

    /** Sets the Delta of the current epoch. */
    public void setDelta(Duration delta) {
        grace = delta.dividedBy(8);
        interval = delta.dividedBy(2);
    }

    /** Requests the certificates of a round, first from {@code likely} if given. */
    public void requestCertificates(Round round, Optional<PeerId> likely) {
        Item item = new Item.Certificates(round);
        if (add(item, round, likely)) {
            sendRequest(item);
            arm(interval);
        }
    }

    /** Requests a block after the delay, first from {@code likely} if given. */
    public void requestBlock(BlockId block, Round current, Optional<PeerId> likely) {
        if (add(new Item.Body(block), current, likely)) {
            arm(grace);
        }
    }

    private boolean add(Item item, Round round, Optional<PeerId> likely) {
        if (pending.containsKey(item)) {
            return false;
        }
        if (pending.size() >= MAX_PENDING) {
            pending.remove(mostRetried());
        }
        pending.put(item, new Attempts(round, likely));
        return true;
    }

    private Item mostRetried() {
        Map.Entry<Item, Attempts> most = pending.entrySet().iterator().next();
        for (Map.Entry<Item, Attempts> entry : pending.entrySet()) {
            if (entry.getValue().count > most.getValue().count) {
                most = entry;
            }
        }
        return most.getKey();
    }

    private void arm(Duration delay) {
        if (!armed) {
            armed = true;
            timers.arm(new Timer.Fetch(), delay);
        }
    }

    /** Returns whether a block is requested and still missing. The replica accepts no other blocks by id. */
    public boolean expects(BlockId block) {
        return pending.containsKey(new Item.Body(block));
    }

    /**
     * Stops requesting the certificates of a round, because one has arrived. If another is needed, the caller asks
     * again.
     */
    public void obtained(Round round) {
        pending.remove(new Item.Certificates(round));
    }

    /**
     * Stops requesting a block that has arrived. If its parent is missing too, the parent is requested at once, because
     * no proposal with it is in transit.
     */
    public void obtained(BlockId block, BlockId parent) {
        Attempts attempts = pending.remove(new Item.Body(block));
        Item below = new Item.Body(parent);
        Attempts next = pending.get(below);
        if (attempts != null && attempts.count > 0 && next != null && next.count == 0) {
            sendRequest(below);
            next.early = true;
        }
    }

    /** Ends the requests of rounds before {@code round}, which are decided. The caller asks again for a block that it still needs. */
    public void forgetUpTo(Round round) {
        pending.values().removeIf(attempts -> round.isAfter(attempts.round));
    }

    /**
     * Requests everything that is still missing, each from the next peer. The replica calls this when the timer fires.
     */
    public void onTimer() {
        armed = false;
        for (Iterator<Map.Entry<Item, Attempts>> i = pending.entrySet().iterator(); i.hasNext(); ) {
            Map.Entry<Item, Attempts> entry = i.next();
            if (entry.getValue().count >= MAX_ATTEMPTS) {
                i.remove();
            } else if (entry.getValue().early) {
                entry.getValue().early = false;
            } else {
                sendRequest(entry.getKey());
            }
        }
        if (!pending.isEmpty()) {
            arm(interval);
        }
    }

    private void sendRequest(Item item) {
        Attempts attempts = pending.get(item);
        if (attempts == null) {
            return;
        }
        Message request = item instanceof Item.Certificates certificates
                ? new Message.VoteRequest(certificates.round())
                : new Message.BlockRequest(((Item.Body) item).block());
        choose(item, attempts).ifPresent(peer -> network.send(peer, request));
        attempts.count++;
    }

    private Optional<PeerId> choose(Item item, Attempts attempts) {
        if (attempts.count == 0 && attempts.first.filter(peers::has).isPresent()) {
            return attempts.first;
        }
        List<PeerId> all =
                item instanceof Item.Certificates certificates ? peers.likelyToHold(certificates.round()) : peers.all();
        if (attempts.count < all.size()) {
            // The peer that was asked first may be withholding the item, so the others come before it is asked again.
            all = all.stream()
                    .filter(peer -> !attempts.first.equals(Optional.of(peer)))
                    .toList();
        }
        List<PeerId> validators = all.stream().filter(isValidator).toList();
        List<PeerId> untrusted = all.stream().filter(isValidator.negate()).toList();
        int later = attempts.count - validators.size();
        if (later < 0 || validators.isEmpty() || untrusted.isEmpty()) {
            return roundRobin(validators.isEmpty() ? untrusted : validators, attempts.count);
        }
        // Each validator is asked first, and after that validators get every second attempt. Other peers cost nothing
        // to create, and could otherwise use up all attempts.
        return roundRobin(later % 2 == 0 ? untrusted : validators, later / 2);
    }

    private static Optional<PeerId> roundRobin(List<PeerId> peers, int turn) {
        return peers.isEmpty() ? Optional.empty() : Optional.of(peers.get(turn % peers.size()));
    }
}
