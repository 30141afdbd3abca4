package io.quorate.protocol.gossip;

import io.quorate.protocol.limits.Party;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes repair fast, by asking the peers that probably hold what this replica lacks (consensus.md, Resolver). Any of
 * its guesses may be wrong, because {@link Searches} obtains whatever stays missing. Times are counted in the ticks of
 * {@link Repair}. Not thread-safe.
 */
public final class Resolver {
    /** The wait for something that is probably on its way. */
    private static final int GRACE_TICKS = 1;

    /** The time that is allowed for an answer, and for the votes that finalize a notarized block. */
    private static final int ANSWER_TICKS = Repair.TICKS_PER_DELTA / 2;

    /** Beyond this number of lookups the oldest is dropped. */
    private static final int MAX_LOOKUPS = 256;

    /** A request stands at the party that got it, so each attempt asks another. */
    private static final int MAX_ATTEMPTS = 4;

    private final Peers peers;
    private final PeerLimits limits;
    private final Predicate<PeerId> isValidator;
    private final IntSupplier ownIndex;
    private final Network network;

    private final Map<Round, Lookup> rounds = new LinkedHashMap<>();
    private final Map<BlockId, Lookup> blocks = new LinkedHashMap<>();

    /** The parties that seem to be ahead and have not been asked, in the order in which they showed it. */
    private final Map<Party, Claim> claims = new LinkedHashMap<>();

    /** The notarized rounds that are not finalized yet, with the tick in which their finalization is overdue. */
    private final TreeMap<Round, Long> unfinalized = new TreeMap<>();

    private long tick;

    private record Claim(PeerId route, ShownProgress progress, long due) {}

    /** The attempts to obtain one item. It stays after its last attempt, so that it does not begin again. */
    private static final class Lookup {
        private final Message request;

        /** The item is no longer needed once a later round is final. */
        private final Round round;

        private final Set<Party> asked = new TreeSet<>();
        private Optional<PeerId> likely;
        private int attempts;

        /** The shortest request that can help now. It is empty while a rebuilt block is being verified. */
        private Supplier<Optional<Message>> narrowed;

        private boolean isBeingRebuilt;

        private long due;

        Lookup(Message request, Round round, Optional<PeerId> likely) {
            this.request = request;
            this.round = round;
            this.likely = likely;
            // The leader's compact proposal may only be late, and this replica then holds most transactions of the
            // block.
            Message first = request instanceof Message.BlockRequest whole
                    ? Message.BlockRequest.ofCompact(whole.block())
                    : request;
            this.narrowed = () -> Optional.of(first);
        }

        static Lookup of(Round round, Optional<PeerId> likely) {
            return new Lookup(new Message.VoteRequest(round), round, likely);
        }
    }

    /**
     * Creates the resolver of one replica.
     *
     * @param ownIndex the replica's index in the validator set, by which validators begin with different peers
     */
    public Resolver(
            Peers peers, PeerLimits limits, Predicate<PeerId> isValidator, IntSupplier ownIndex, Network network) {
        this.peers = peers;
        this.limits = limits;
        this.isValidator = isValidator;
        this.ownIndex = ownIndex;
        this.network = network;
    }

    /** Requests the certificates of a round at once, first from {@code likely} if given. */
    public void requestCertificates(Round round, Optional<PeerId> likely) {
        Lookup lookup = Lookup.of(round, likely);
        if (begin(rounds, round, lookup)) {
            ask(lookup, after(ANSWER_TICKS));
        }
    }

    /** Requests the votes and the proposal of a round after a moment, first from {@code likely} if given. */
    public void requestProposal(Round round, Optional<PeerId> likely) {
        begin(rounds, round, Lookup.of(round, likely));
    }

    /** Requests a block after a moment, first from {@code likely} if given. */
    public void requestBlock(BlockId block, Round current, Optional<PeerId> likely) {
        begin(blocks, block, new Lookup(new Message.BlockRequest(block), current, likely));
    }

    /** Begins to request only what is missing of a block that is being rebuilt, and waits Delta between the attempts. */
    void narrow(BlockId block, Round round, Supplier<Optional<Message>> missing) {
        requestBlock(block, round, Optional.empty());
        lookup(block).filter(lookup -> !lookup.isBeingRebuilt).ifPresent(lookup -> {
            lookup.narrowed = missing;
            lookup.isBeingRebuilt = true;
            lookup.attempts = 0;
            lookup.due = after(Repair.TICKS_PER_DELTA);
        });
    }

    /**
     * Requests what is missing of a block that is being rebuilt from a peer that has sent its names. If this replica has requested the
     * names from several peers, only the first to answer is asked now, because each would send the same transactions.
     */
    void requestMissing(PeerId sender, BlockId block, boolean isFirstSender) {
        lookup(block).ifPresent(lookup -> {
            boolean isAnswer = lookup.asked.remove(limits.party(sender));
            if (isFirstSender || !isAnswer) {
                send(sender, lookup);
            }
        });
    }

    /** Requests a whole block at once, because it cannot be rebuilt. */
    void requestWhole(BlockId block) {
        lookup(block).ifPresent(lookup -> {
            lookup.narrowed = () -> Optional.of(lookup.request);
            lookup.isBeingRebuilt = false;

            ask(lookup, after(ANSWER_TICKS));
        });
    }

    /** Handles a compact proposal from which no block is rebuilt. If it was requested, the whole block is requested instead. */
    public void onUnusableNames(PeerId from, BlockId block) {
        boolean wasRequested = lookup(block)
                .filter(lookup -> lookup.asked.contains(limits.party(from)))
                .flatMap(lookup -> lookup.narrowed.get())
                .equals(Optional.of(Message.BlockRequest.ofCompact(block)));
        if (wasRequested) {
            requestWhole(block);
        }
    }

    private Optional<Lookup> lookup(BlockId block) {
        return Optional.ofNullable(blocks.get(block));
    }

    /** Returns the shortest request for an item that can help and that a peer understands. */
    private Optional<Message> narrowed(PeerId peer, Message request) {
        Optional<Lookup> lookup =
                request instanceof Message.BlockRequest whole ? lookup(whole.block()) : Optional.empty();
        if (lookup.isEmpty()) {
            return Optional.of(request);
        }
        return lookup.get().narrowed.get().map(shorter -> network.hasExtensions(peer) ? shorter : request);
    }

    /** Adds a lookup unless the item has one, and returns whether it was added. */
    private <K extends Comparable<K>> boolean begin(Map<K, Lookup> lookups, K item, Lookup lookup) {
        // The proposal is usually on its way, and without this wait every large block would be transferred twice.
        lookup.due = after(GRACE_TICKS);
        boolean added = lookups.putIfAbsent(item, lookup) == null;
        if (lookups.size() > MAX_LOOKUPS) {
            lookups.remove(lookups.keySet().iterator().next());
        }
        return added;
    }

    /** Returns the tick by which a number of whole ticks have passed. The current one may be almost over. */
    private long after(int ticks) {
        return tick + ticks + 1;
    }

    /** Returns whether consensus has asked for a block that is still missing. */
    boolean expects(BlockId block) {
        return blocks.containsKey(block);
    }

    /** Notes that a peer has sent a vote of its own or a status, which {@link Peers} has recorded. */
    void onShown(PeerId peer, ShownProgress own) {
        ShownProgress shown = peers.progress(peer);
        if (!shown.isAheadOf(own)) {
            return;
        }
        Party party = limits.party(peer);
        Claim earlier = claims.get(party);
        // A waiting claim keeps its time, or a replica would never ask while its peers advance quickly.
        if (earlier == null || !earlier.progress().isAheadOf(own)) {
            claims.remove(party);
            claims.put(party, new Claim(peer, shown, after(GRACE_TICKS)));
        }
    }

    /** Ends the lookup of a round, because its proposal or a certificate is here. */
    public void obtained(Round round) {
        rounds.remove(round);
    }

    /** Ends the lookup of the round of a new certificate, and expects a finalization to follow a notarization. */
    public void obtained(VoteSubject certificate) {
        obtained(certificate.round());
        if (certificate.kind() == VoteKind.NOTARIZE && unfinalized.size() < MAX_LOOKUPS) {
            unfinalized.put(certificate.round(), after(ANSWER_TICKS));
        }
    }

    /**
     * Ends the lookup of a block that a peer has sent. If the block had to be requested and its parent is missing too,
     * that peer is asked for the parent at once, because no proposal with it is on its way.
     */
    public void obtained(PeerId from, BlockId block, BlockId parent) {
        Lookup ended = blocks.remove(block);
        Lookup next = blocks.get(parent);
        if (ended != null && ended.attempts > 0 && next != null && next.attempts == 0) {
            next.likely = Optional.of(from);
            ask(next, after(ANSWER_TICKS));
        }
    }

    /** Ends the lookups of the rounds before a final one. Consensus asks again for a block that it still needs. */
    public void forgetUpTo(Round round) {
        rounds.values().removeIf(lookup -> round.isAfter(lookup.round));
        blocks.values().removeIf(lookup -> round.isAfter(lookup.round));
    }

    private Stream<Lookup> unfinished() {
        return Stream.concat(rounds.values().stream(), blocks.values().stream())
                .filter(lookup -> lookup.attempts < MAX_ATTEMPTS);
    }

    /** Returns whether nothing waits for a tick. */
    boolean isIdle() {
        return claims.isEmpty()
                && unfinalized.isEmpty()
                && unfinished().findAny().isEmpty();
    }

    /** Counts a tick, and sends the requests that are due. */
    void onTick(ShownProgress own) {
        tick++;
        askPartiesThatAreAhead(own);
        askForOverdueFinalization(own);
        unfinished()
                .filter(lookup -> lookup.due <= tick)
                .forEach(lookup -> ask(lookup, tick + (lookup.isBeingRebuilt ? Repair.TICKS_PER_DELTA : ANSWER_TICKS)));
    }

    private void askPartiesThatAreAhead(ShownProgress own) {
        // If this replica has reached a waiting claim, a later claim of that peer begins its own wait.
        List.copyOf(claims.values()).forEach(claim -> onShown(claim.route(), own));
        Set<Round> asked = new TreeSet<>();
        for (Iterator<Claim> waiting = claims.values().iterator(); waiting.hasNext(); ) {
            Claim claim = waiting.next();
            List<Round> missing = own.missingFrom(peers.progress(claim.route()));
            if (missing.isEmpty() || (claim.due() <= tick && Collections.disjoint(asked, missing))) {
                waiting.remove();
                asked.addAll(missing);
                missing.forEach(round -> network.sendSpeculatively(claim.route(), new Message.VoteRequest(round)));
            }
        }
    }

    /**
     * No vote shows a finalization, and the next status may be seconds away. There may be none, so one peer is asked.
     */
    private void askForOverdueFinalization(ShownProgress own) {
        unfinalized.headMap(own.finalized(), true).clear();
        Optional<Round> overdue = unfinalized.descendingMap().entrySet().stream()
                .filter(entry -> entry.getValue() <= tick)
                .map(Map.Entry::getKey)
                .findFirst();
        if (overdue.isPresent()) {
            unfinalized.headMap(overdue.get(), true).clear();
            ask(Lookup.of(overdue.get(), Optional.empty()), Long.MAX_VALUE);
        }
    }

    private void ask(Lookup lookup, long againAt) {
        Optional<PeerId> peer = lookup.likely.filter(peers::has).or(() -> bestGuess(lookup));
        lookup.likely = Optional.empty();
        lookup.attempts++;
        lookup.due = againAt;
        peer.ifPresent(chosen -> send(chosen, lookup));
    }

    private void send(PeerId peer, Lookup lookup) {
        lookup.asked.add(limits.party(peer));
        narrowed(peer, lookup.request).ifPresent(request -> network.sendSpeculatively(peer, request));
    }

    /** Chooses a party that was not asked yet, and a validator if there is one. */
    private Optional<PeerId> bestGuess(Lookup lookup) {
        List<PeerId> candidates = new ArrayList<>(peers.all());
        Collections.rotate(
                candidates, ownIndex.getAsInt() + (int) lookup.round.view().number() + lookup.attempts);
        return candidates.stream()
                .filter(peer -> !lookup.asked.contains(limits.party(peer)))
                .min(Comparator.comparing(peer -> !isValidator.test(peer)));
    }
}
