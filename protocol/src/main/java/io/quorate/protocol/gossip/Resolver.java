package io.quorate.protocol.gossip;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.VoteKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Requests what this replica lacks, from one peer at a time. See consensus.md, Resolver. Times are counted in the ticks
 * of {@link Repair}. Not thread-safe.
 *
 * <p>What a peer has only claimed to hold is requested from that peer, once for each claim. What consensus needs is searched for among
 * all peers. When the table of searches is full, the search with the most attempts is dropped, and consensus asks again
 * if it still needs the item.
 */
public final class Resolver {
    /** The wait for something that is probably on its way. */
    private static final int GRACE_TICKS = 1;

    /** The time that is allowed for an answer, and for the votes that finalize a notarized block. */
    private static final int ANSWER_TICKS = Repair.TICKS_PER_DELTA / 2;

    private static final int MAX_SEARCHES = 256;
    private static final int MIN_ATTEMPTS = 40;

    private final Peers peers;
    private final Predicate<PeerId> isValidator;
    private final IntSupplier ownIndex;
    private final Network network;

    /** The searches, by the request that each sends. */
    @SuppressWarnings("HashKeys") // it has at most MAX_SEARCHES keys
    private final Map<Message, Search> searches = new LinkedHashMap<>();

    /** The peers that seem to be ahead and have not been asked, in the order in which they showed it. */
    private final Map<PeerId, Claim> claims = new LinkedHashMap<>();

    /** The notarized rounds that are not finalized yet, with the tick in which their finalization is overdue. */
    private final TreeMap<Round, Long> unfinalized = new TreeMap<>();

    private Search votes = new Search(Round.GENESIS, Optional.empty());
    private long tick;

    private record Claim(ShownProgress progress, long due) {}

    private static final class Search {
        /** The item is no longer needed once a later round is final. */
        private final Round round;

        /** The peers that were asked since all peers of their kind last had a turn. */
        private final Set<PeerId> asked = new TreeSet<>();

        private Optional<PeerId> likely;
        private int attempts;
        private long due;

        Search(Round round, Optional<PeerId> likely) {
            this.round = round;
            this.likely = likely;
        }
    }

    /**
     * Creates the resolver of one replica.
     *
     * @param ownIndex the replica's index in the validator set, by which validators begin with different peers
     */
    public Resolver(Peers peers, Predicate<PeerId> isValidator, IntSupplier ownIndex, Network network) {
        this.peers = peers;
        this.isValidator = isValidator;
        this.ownIndex = ownIndex;
        this.network = network;
    }

    /** Requests the certificates of a round at once, first from {@code likely} if given. */
    public void requestCertificates(Round round, Optional<PeerId> likely) {
        Message request = new Message.VoteRequest(round);
        if (!searches.containsKey(request)) {
            ask(request, begin(request, round, likely), after(ANSWER_TICKS));
        }
    }

    /** Requests the votes and the proposal of a round after a moment, first from {@code likely} if given. */
    public void requestProposal(Round round, Optional<PeerId> likely) {
        requestSoon(new Message.VoteRequest(round), round, likely);
    }

    /** Requests a block after a moment, first from {@code likely} if given. */
    public void requestBlock(BlockId block, Round current, Optional<PeerId> likely) {
        requestSoon(new Message.BlockRequest(block), current, likely);
    }

    /** The proposal is usually on its way, and without this wait every large block would be transferred twice. */
    private void requestSoon(Message request, Round round, Optional<PeerId> likely) {
        if (!searches.containsKey(request)) {
            begin(request, round, likely).due = after(GRACE_TICKS);
        }
    }

    /** Asks one peer for the votes of a round. Each further call for the same round asks the next peer. */
    void requestVotes(Round round) {
        if (!votes.round.equals(round)) {
            votes = new Search(round, Optional.empty());
        }
        ask(new Message.VoteRequest(round), votes);
    }

    private Search begin(Message request, Round round, Optional<PeerId> likely) {
        if (searches.size() >= MAX_SEARCHES) {
            searches.values().remove(Collections.max(searches.values(), Comparator.comparingInt(one -> one.attempts)));
        }
        Search search = new Search(round, likely);
        searches.put(request, search);
        return search;
    }

    /** Returns the tick by which a number of whole ticks have passed. The current one may be almost over. */
    private long after(int ticks) {
        return tick + ticks + 1;
    }

    /** Returns whether a block is requested and still missing. The replica accepts no other blocks by id. */
    public boolean expects(BlockId block) {
        return searches.containsKey(new Message.BlockRequest(block));
    }

    /** Notes that a peer has sent a vote of its own or a status, which {@link Peers} has recorded. */
    void onShown(PeerId peer, ShownProgress own) {
        ShownProgress shown = peers.progress(peer);
        Claim earlier = claims.get(peer);
        // A waiting claim keeps its time, or a replica would never ask while its peers advance quickly.
        if (shown.isAheadOf(own) && (earlier == null || !earlier.progress().isAheadOf(own))) {
            claims.remove(peer);
            claims.put(peer, new Claim(shown, after(GRACE_TICKS)));
        }
    }

    /** Ends the search for a round, because its proposal or a certificate is here. If it needs more, consensus asks again. */
    public void obtained(Round round) {
        searches.remove(new Message.VoteRequest(round));
    }

    /** Ends the search for the round of a new certificate, and expects a finalization to follow a notarization. */
    public void obtained(Subject certificate) {
        obtained(certificate.round());
        if (certificate.kind() == VoteKind.NOTARIZE && unfinalized.size() < MAX_SEARCHES) {
            unfinalized.put(certificate.round(), after(ANSWER_TICKS));
        }
    }

    /**
     * Ends the search for a block that a peer has sent. If the block had to be requested and its parent is missing too,
     * that peer is asked for the parent at once, because no proposal with it is on its way.
     */
    public void obtained(PeerId from, BlockId block, BlockId parent) {
        Search ended = searches.remove(new Message.BlockRequest(block));
        Message request = new Message.BlockRequest(parent);
        Search next = searches.get(request);
        if (ended != null && ended.attempts > 0 && next != null && next.attempts == 0) {
            next.likely = Optional.of(from);
            ask(request, next, after(ANSWER_TICKS));
        }
    }

    /** Ends the searches of the rounds before a final one. Consensus asks again for a block that it still needs. */
    public void forgetUpTo(Round round) {
        searches.values().removeIf(search -> round.isAfter(search.round));
    }

    /** Returns whether nothing waits for a tick. */
    boolean isIdle() {
        return searches.isEmpty() && claims.isEmpty() && unfinalized.isEmpty();
    }

    /** Counts a tick, and sends the requests that are due. */
    void onTick(ShownProgress own) {
        tick++;
        askPeersThatAreAhead(own);
        askForOverdueFinalization(own);
        searches.values().removeIf(search -> search.due <= tick && hasAskedEnough(search));
        searches.forEach((request, search) -> {
            if (search.due <= tick) {
                ask(request, search, tick + ANSWER_TICKS);
            }
        });
    }

    /** A new search would begin with the same peers, so this one must reach all. Half of its attempts may be repetitions. */
    private boolean hasAskedEnough(Search search) {
        return search.attempts >= Math.max(MIN_ATTEMPTS, 2 * peers.all().size());
    }

    private void askPeersThatAreAhead(ShownProgress own) {
        // Untrusted peers take turns among themselves, so that no number of them delays the request to a validator.
        Set<Round> askedOfValidators = new TreeSet<>();
        Set<Round> askedOfOthers = new TreeSet<>();
        for (PeerId peer : List.copyOf(claims.keySet())) {
            // If this replica has reached the waiting claim, a later claim of that peer begins its own wait.
            onShown(peer, own);
            List<Round> missing = own.missingFrom(peers.progress(peer));
            Set<Round> asked = isValidator.test(peer) ? askedOfValidators : askedOfOthers;
            if (missing.isEmpty()) {
                claims.remove(peer);
            } else if (Objects.requireNonNull(claims.get(peer)).due() <= tick && Collections.disjoint(asked, missing)) {
                claims.remove(peer);
                asked.addAll(missing);
                missing.forEach(round -> network.send(peer, new Message.VoteRequest(round)));
            }
        }
    }

    /** No vote shows a finalization, and the next status may be seconds away. There may be none, so only one peer is asked. */
    private void askForOverdueFinalization(ShownProgress own) {
        unfinalized.headMap(own.finalized(), true).clear();
        Optional<Round> overdue = unfinalized.descendingMap().entrySet().stream()
                .filter(entry -> entry.getValue() <= tick)
                .map(Map.Entry::getKey)
                .findFirst();
        if (overdue.isPresent()) {
            unfinalized.headMap(overdue.get(), true).clear();
            ask(new Message.VoteRequest(overdue.get()), new Search(overdue.get(), Optional.empty()));
        }
    }

    private void ask(Message request, Search search, long againAt) {
        search.due = againAt;
        ask(request, search);
    }

    private void ask(Message request, Search search) {
        Optional<PeerId> peer = search.likely.filter(peers::has).or(() -> nextPeer(search));
        search.likely = Optional.empty();
        search.attempts++;
        if (peer.isPresent()) {
            search.asked.add(peer.get());
            network.send(peer.get(), request);
        }
    }

    private Optional<PeerId> nextPeer(Search search) {
        List<PeerId> validators = peers.all().stream().filter(isValidator).toList();
        List<PeerId> untrusted =
                peers.all().stream().filter(isValidator.negate()).toList();
        // Each validator is asked first, and after that validators get every second attempt. Other peers cost nothing
        // to create, and could otherwise use up all attempts.
        int later = search.attempts - validators.size();
        boolean asksUntrusted = validators.isEmpty() || (!untrusted.isEmpty() && later >= 0 && later % 2 == 0);
        List<PeerId> candidates = new ArrayList<>(asksUntrusted ? untrusted : validators);
        search.asked.removeIf(peer -> !peers.has(peer));
        if (search.asked.containsAll(candidates)) {
            candidates.forEach(search.asked::remove);
        }
        Collections.rotate(
                candidates, ownIndex.getAsInt() + (int) search.round.view().number());
        candidates.removeAll(search.asked);
        ShownProgress reached = ShownProgress.in(search.round, Round.GENESIS);
        return candidates.stream()
                .filter(peer -> !reached.isAheadOf(peers.progress(peer)))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }
}
