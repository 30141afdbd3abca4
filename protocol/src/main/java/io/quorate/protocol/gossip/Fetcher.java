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
    private static final int LIMIT = 256;
    private static final int ATTEMPTS = 40;

    private final Peers peers;
    private final Predicate<PeerId> isValidator;
    private final Network network;
    private final Timers timers;
    private final Duration grace;
    private final Duration interval;
    private final Map<Want, Attempts> wants = new LinkedHashMap<>();
    private boolean armed;

    private sealed interface Want {
        record Certificates(Round round) implements Want {}

        record Body(BlockId block) implements Want {}
    }

    private static final class Attempts {
        private final Optional<PeerId> first;
        private int made;
        /** Whether the last request was sent between two timers, so that the next timer must not repeat it yet. */
        private boolean early;

        Attempts(Optional<PeerId> first) {
            this.first = first;
        }
    }

    /** Requests a block first after {@code grace}, then at each {@code interval}. */
    public Fetcher(
            Peers peers,
            Predicate<PeerId> isValidator,
            Network network,
            Timers timers,
            Duration grace,
            Duration interval) {
        this.peers = peers;
        this.isValidator = isValidator;
        this.network = network;
        this.timers = timers;
        this.grace = grace;
        this.interval = interval;
    }

    /** Requests the certificates of a round, first from {@code likely} if given. */
    public void wantCertificates(Round round, Optional<PeerId> likely) {
        Want want = new Want.Certificates(round);
        if (add(want, likely)) {
            ask(want);
            arm(interval);
        }
    }

    /** Requests a block after the delay, first from {@code likely} if given. */
    public void wantBlock(BlockId block, Optional<PeerId> likely) {
        if (add(new Want.Body(block), likely)) {
            arm(grace);
        }
    }

    private boolean add(Want want, Optional<PeerId> likely) {
        if (wants.containsKey(want)) {
            return false;
        }
        if (wants.size() >= LIMIT) {
            wants.remove(mostAsked());
        }
        wants.put(want, new Attempts(likely));
        return true;
    }

    private Want mostAsked() {
        Map.Entry<Want, Attempts> most = wants.entrySet().iterator().next();
        for (Map.Entry<Want, Attempts> entry : wants.entrySet()) {
            if (entry.getValue().made > most.getValue().made) {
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

    /** Whether a block is still missing; blocks that nobody needs are not accepted. */
    public boolean expects(BlockId block) {
        return wants.containsKey(new Want.Body(block));
    }

    /** Called when a certificate of a round was received. If another one is needed, the caller asks again. */
    public void obtained(Round round) {
        wants.remove(new Want.Certificates(round));
    }

    /** Called when a block was received. If its parent is missing too, that is requested at once. */
    public void obtained(BlockId block, BlockId parent) {
        Attempts attempts = wants.remove(new Want.Body(block));
        Want below = new Want.Body(parent);
        Attempts next = wants.get(below);
        if (attempts != null && attempts.made > 0 && next != null && next.made == 0) {
            ask(below);
            next.early = true;
        }
    }

    /** Stops requesting certificates of rounds before {@code round}, which are decided. */
    public void forgetUpTo(Round round) {
        wants.keySet()
                .removeIf(
                        want -> want instanceof Want.Certificates certificates && round.isAfter(certificates.round()));
    }

    /** Called when the timer fires; requests everything that is still missing, from other peers. */
    public void onTimer() {
        armed = false;
        for (Iterator<Map.Entry<Want, Attempts>> i = wants.entrySet().iterator(); i.hasNext(); ) {
            Map.Entry<Want, Attempts> entry = i.next();
            if (entry.getValue().made >= ATTEMPTS) {
                i.remove();
            } else if (entry.getValue().early) {
                entry.getValue().early = false;
            } else {
                ask(entry.getKey());
            }
        }
        if (!wants.isEmpty()) {
            arm(interval);
        }
    }

    private void ask(Want want) {
        Attempts attempts = wants.get(want);
        if (attempts == null) {
            return;
        }
        Message request = want instanceof Want.Certificates certificates
                ? new Message.VoteRequest(certificates.round())
                : new Message.BlockRequest(((Want.Body) want).block());
        choose(want, attempts).ifPresent(peer -> network.send(peer, request));
        attempts.made++;
    }

    private Optional<PeerId> choose(Want want, Attempts attempts) {
        if (attempts.made == 0 && attempts.first.filter(peers::has).isPresent()) {
            return attempts.first;
        }
        List<PeerId> all =
                want instanceof Want.Certificates certificates ? peers.likelyToHold(certificates.round()) : peers.all();
        List<PeerId> validators = all.stream().filter(isValidator).toList();
        List<PeerId> strangers = all.stream().filter(isValidator.negate()).toList();
        int later = attempts.made - validators.size();
        if (later < 0 || validators.isEmpty() || strangers.isEmpty()) {
            return inTurn(validators.isEmpty() ? strangers : validators, attempts.made);
        }
        // Validators come first, and then get every second attempt. Strangers could use up all attempts.
        return inTurn(later % 2 == 0 ? strangers : validators, later / 2);
    }

    private static Optional<PeerId> inTurn(List<PeerId> peers, int turn) {
        return peers.isEmpty() ? Optional.empty() : Optional.of(peers.get(turn % peers.size()));
    }
}
