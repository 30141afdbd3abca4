package io.quorate.protocol.gossip;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Forwards the history requests of starting validators, and the answers to them. A validator needs the answers of a
 * quorum, and may not be connected to one directly. See consensus.md, Before the first vote of a process.
 *
 * <p>A node that is not connected to the asking validator spreads both by gossip. It remembers no way back,
 * because a Byzantine peer could be the first to bring each request, and then withhold the answers.
 *
 * <p>Only the latest request of each validator of the current set is kept. In each tick at most one new request of a
 * validator is accepted, and one more if it comes from a later process.
 */
public final class HistoryRelay {

    /**
     * After 10 s, a request is accepted even if it seems older than the last one, because its validator's clock may
     * have been set back.
     */
    private static final int EXPIRY_TICKS = 40;

    private final Peers peers;
    private final Network network;
    private final Map<PublicKey, PendingRequest> requests = new TreeMap<>();

    private static final class PendingRequest {
        private final HistoryQuery query;
        /** The validators of which an answer was forwarded since this request. */
        private final Set<PublicKey> answered = new TreeSet<>();
        /** For each validator, the last attempt of the asking process to which its answer was forwarded. */
        private final Map<PublicKey, Integer> answeredAttempts = new TreeMap<>();

        /** This replica's last response to the asking process, for as long as that repeats its request. */
        private Optional<Message.HistoryResponse> response = Optional.empty();

        private boolean cameFromAuthor;
        private int ticks;
        /** Whether this request has replaced another one of the same tick. */
        private boolean second;

        PendingRequest(HistoryQuery query) {
            this.query = query;
        }

        /** Returns whether an answer is to be forwarded. On a long path, later attempts may have overtaken it. */
        boolean take(HistoryAnswer answer) {
            int attempt = answer.query().attempt();
            boolean isNew = answer.query().started().equals(query.started())
                    && attempt <= query.attempt()
                    && attempt > answeredAttempts.getOrDefault(answer.responder(), -1)
                    && answered.add(answer.responder());
            if (isNew) {
                answeredAttempts.put(answer.responder(), attempt);
            }
            return isNew;
        }
    }

    /** Creates a relay that sends to {@code peers} through {@code network}. */
    public HistoryRelay(Peers peers, Network network) {
        this.peers = peers;
        this.network = network;
    }

    /** Forwards a verified request if it is new. Returns whether this replica should answer it. */
    public boolean onRequest(PeerId from, Message.HistoryRequest request, ValidatorSet set, Round round) {
        HistoryQuery query = request.query();
        Optional<ValidatorIndex> author = set.indexOf(query.validator());
        if (author.isEmpty()) {
            return false;
        }
        PendingRequest known = requests.get(query.validator());
        boolean byAuthor = peers.validator(from, set).equals(author);
        if (known != null && known.query.equals(query)) {
            // The first answer may have been lost on its way through others, and a validator that signs asks only once.
            boolean answersAgain = byAuthor && !known.cameFromAuthor;
            known.cameFromAuthor |= byAuthor;
            return answersAgain;
        }
        if (known != null && !isNewRequest(known, query, byAuthor)) {
            return false;
        }
        PendingRequest fresh = new PendingRequest(query);
        fresh.second = known != null && known.ticks == 0;
        fresh.cameFromAuthor = byAuthor;
        if (known != null && known.query.started().equals(query.started())) {
            fresh.answeredAttempts.putAll(known.answeredAttempts);
            fresh.response = known.response;
        }
        requests.put(query.validator(), fresh);
        Set<PeerId> to = receivers(author.get(), set, round);
        to.remove(from);
        to.forEach(peer -> network.send(peer, request));
        return true;
    }

    private Set<PeerId> receivers(ValidatorIndex author, ValidatorSet set, Round round) {
        // A validator whose first status is still on its way gets the next attempt, if it turns out to need this relay.
        // Otherwise validators that start together would each forward every request to all others.
        Set<PeerId> to = new TreeSet<>(peers.knownNotConnectedTo(author, set, round));
        // The request also goes to every other node with the author's key, because that is how a doppelganger is found.
        List<PeerId> direct = peers.allOf(author, set);
        to.addAll(direct);
        if (direct.isEmpty()) {
            // The author's own peers will get answers from here, and drop those that arrive before the request.
            peers.all().stream().filter(peer -> peers.status(peer).isPresent()).forEach(to::add);
        }
        return to;
    }

    private static boolean isNewRequest(PendingRequest known, HistoryQuery query, boolean byAuthor) {
        if (known.ticks == 0) {
            // Anybody can replay one old request in each tick. That must not keep out the request of a later process,
            // so a second one is accepted.
            return !known.second && query.started().isAfter(known.query.started());
        }
        if (known.query.started().equals(query.started())) {
            return query.attempt() > known.query.attempt();
        }
        return byAuthor || query.started().isAfter(known.query.started()) || known.ticks >= EXPIRY_TICKS;
    }

    /** Forwards the verified answer of another validator towards the validator that asked. */
    public void onResponse(PeerId from, Message.HistoryResponse response, ValidatorSet set, Round round) {
        HistoryAnswer answer = response.answer();
        PendingRequest known = requests.get(answer.query().validator());
        if (known != null && known.take(answer)) {
            List<PeerId> unreached = set.indexOf(answer.responder())
                    .map(responder -> peers.notConnectedTo(responder, set, round))
                    .orElseGet(peers::all);
            askerOr(unreached, response, set).stream()
                    .filter(peer -> !peer.equals(from))
                    .forEach(peer -> network.send(peer, response));
        }
    }

    /**
     * Returns this replica's response to an earlier attempt if it says the same as this answer, and so saves a signature. It is of use only
     * to a validator that is connected, because other nodes forward each response once.
     */
    public Optional<Message.HistoryResponse> earlierResponse(HistoryAnswer answer, ValidatorSet set) {
        return Optional.ofNullable(requests.get(answer.query().validator()))
                .flatMap(known -> known.response)
                .filter(earlier -> earlier.answer()
                        .equals(forAttempt(earlier.answer().query().attempt(), answer)))
                .filter(earlier -> !askerOr(List.of(), earlier, set).isEmpty());
    }

    private static HistoryAnswer forAttempt(int attempt, HistoryAnswer answer) {
        HistoryQuery query = answer.query();
        return new HistoryAnswer(
                new HistoryQuery(query.validator(), query.started(), attempt, query.above()),
                answer.responder(),
                answer.finalized(),
                answer.complete(),
                answer.votes());
    }

    /** Sends this replica's own response towards the validator that asked. */
    public void respond(Message.HistoryResponse response, ValidatorSet set) {
        PendingRequest known = requests.get(response.answer().query().validator());
        if (known != null) {
            // It counts as forwarded, because a cycle of peers may bring it back.
            known.take(response.answer());
            known.response = Optional.of(response);
        }
        askerOr(peers.all(), response, set).forEach(peer -> network.send(peer, response));
    }

    private List<PeerId> askerOr(List<PeerId> relays, Message.HistoryResponse response, ValidatorSet set) {
        List<PeerId> direct = set.indexOf(response.answer().query().validator())
                .map(index -> peers.allOf(index, set))
                .orElse(List.of());
        return direct.isEmpty() ? relays : direct;
    }

    /** Ages the requests by one tick, and drops those of former validators. */
    public void onTick(ValidatorSet set) {
        for (PendingRequest known : requests.values()) {
            if (++known.ticks >= EXPIRY_TICKS) {
                known.response = Optional.empty();
            }
        }
        requests.keySet().removeIf(validator -> set.indexOf(validator).isEmpty());
    }
}
