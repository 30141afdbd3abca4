package io.quorate.protocol.gossip;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.fetch.Neighbours;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The connected peers, and what each has shown of its progress. See consensus.md, What peers have shown. */
public final class Peers implements Neighbours {
    private final TreeMap<PeerId, Peer> peers = new TreeMap<>();
    /** The peers that have proved a consensus key, by that key. */
    private final Map<PublicKey, TreeSet<PeerId>> byKey = new TreeMap<>();
    /** For each epoch, the number of peers that report a connection to all of its validators. */
    private final Map<Epoch, Integer> fullyConnected = new TreeMap<>();

    /** The peers that have proved a consensus key, and whose first status is still on its way. */
    private final Set<PeerId> awaitingStatus = new TreeSet<>();

    /** The furthest progress of all peers. Each step of the replica needs it, and so must not pass over the peers. */
    private ShownProgress furthest = ShownProgress.NONE;

    private Optional<ValidatorSet> countedIn = Optional.empty();
    private final BitSet counted = new BitSet();

    private static final class Peer {
        private final Optional<PublicKey> validator;

        private Optional<Status> status = Optional.empty();
        private ShownProgress progress = ShownProgress.NONE;
        private Optional<ValidatorSet> indexedBy = Optional.empty();
        private Optional<ValidatorIndex> index = Optional.empty();
        private Optional<Epoch> fullyConnectedIn = Optional.empty();

        Peer(Optional<PublicKey> validator) {
            this.validator = validator;
        }

        /**
         * Returns the peer's index in a validator set. The result for the last set is cached, because every vote needs
         * it.
         */
        Optional<ValidatorIndex> index(ValidatorSet set) {
            if (indexedBy.isEmpty() || !indexedBy.get().equals(set)) {
                indexedBy = Optional.of(set);
                index = validator.flatMap(set::indexOf);
            }
            return index;
        }

        boolean is(ValidatorIndex one, ValidatorSet set) {
            Optional<ValidatorIndex> here = index(set);
            return here.isPresent() && here.get().equals(one);
        }
    }

    /** Adds a peer that has connected. The key is the consensus key that the peer has proved to hold, if any. */
    public void connected(PeerId id, Optional<PublicKey> validator) {
        Peer fresh = new Peer(validator);
        disconnected(id);
        peers.put(id, fresh);
        validator.ifPresent(key -> awaitingStatus.add(id));
        validator.ifPresent(
                key -> byKey.computeIfAbsent(key, first -> new TreeSet<>()).add(id));
        countedIn.flatMap(fresh::index).ifPresent(index -> counted.set(index.number()));
    }

    private void setFullyConnected(Peer peer, Optional<Epoch> in) {
        peer.fullyConnectedIn.ifPresent(
                before -> fullyConnected.computeIfPresent(before, (epoch, n) -> n == 1 ? null : n - 1));
        in.ifPresent(now -> fullyConnected.merge(now, 1, Integer::sum));
        peer.fullyConnectedIn = in;
    }

    /** Removes a peer that has disconnected. */
    public void disconnected(PeerId id) {
        Peer gone = peers.remove(id);
        if (gone != null) {
            awaitingStatus.remove(id);
            setFullyConnected(gone, Optional.empty());
            countedIn = Optional.empty();
            furthest =
                    peers.values().stream().map(peer -> peer.progress).reduce(ShownProgress.NONE, ShownProgress::max);
            gone.validator.ifPresent(
                    key -> byKey.computeIfPresent(key, (same, ids) -> ids.remove(id) && ids.isEmpty() ? null : ids));
        }
    }

    @Override
    public List<PeerId> all() {
        return List.copyOf(peers.keySet());
    }

    /** Returns whether a peer is connected. */
    public boolean has(PeerId id) {
        return peers.containsKey(id);
    }

    @Override
    public Optional<ValidatorIndex> validator(PeerId id, ValidatorSet set) {
        Peer peer = peers.get(id);
        return peer == null ? Optional.empty() : peer.index(set);
    }

    /** Returns the peer of a validator, if that is directly connected. */
    public Optional<PeerId> of(ValidatorIndex validator, ValidatorSet set) {
        return allOf(validator, set).stream().findFirst();
    }

    /** Returns all peers with a validator's key. There are several if several nodes run with that key. */
    List<PeerId> allOf(ValidatorIndex validator, ValidatorSet set) {
        TreeSet<PeerId> ids =
                set.contains(validator) ? byKey.get(set.get(validator).key()) : null;
        return ids == null ? List.of() : List.copyOf(ids);
    }

    /** Returns the validators of a set that are directly connected, {@code self} included. */
    public Signers connected(ValidatorSet set, Optional<ValidatorIndex> self) {
        if (countedIn.isEmpty() || !countedIn.get().equals(set)) {
            counted.clear();
            peers.values().forEach(peer -> peer.index(set).ifPresent(index -> counted.set(index.number())));
            countedIn = Optional.of(set);
        }
        BitSet connected = (BitSet) counted.clone();
        self.ifPresent(index -> connected.set(index.number()));
        return Signers.of(set.size(), connected);
    }

    /** Records the latest status of a peer. */
    public void record(PeerId id, Status status) {
        Peer peer = peers.get(id);
        if (peer != null) {
            peer.status = Optional.of(status);

            awaitingStatus.remove(id);
            boolean all = status.connected().count() == status.connected().setSize();
            setFullyConnected(peer, all ? Optional.of(status.round().epoch()) : Optional.empty());
            advance(peer, ShownProgress.in(status.round(), status.finalizedRound()));
        }
    }

    /** Records what a peer's own vote shows. */
    void record(PeerId id, VoteSubject vote) {
        Peer peer = peers.get(id);
        if (peer != null) {
            advance(peer, ShownProgress.shownBy(vote));
        }
    }

    private void advance(Peer peer, ShownProgress shown) {
        peer.progress = peer.progress.max(shown);
        furthest = furthest.max(shown);
    }

    /** Returns the furthest progress that a peer has shown on its connection. */
    ShownProgress progress(PeerId id) {
        Peer peer = peers.get(id);
        return peer == null ? ShownProgress.NONE : peer.progress;
    }

    @Override
    public boolean isAnyBeyond(Round round) {
        return !peers.isEmpty() && !round.isAfter(furthest.ended());
    }

    /** Returns the last status of a peer. */
    public Optional<Status> status(PeerId id) {
        Peer peer = peers.get(id);
        return peer == null ? Optional.empty() : peer.status;
    }

    /** Returns the finalized height in a peer's last status. */
    public Height finalizedHeight(PeerId id) {
        return status(id).map(Status::finalizedHeight).orElse(Height.ZERO);
    }

    /** Returns the greatest finalized height in the last statuses of all peers. */
    Height highestFinalizedHeight() {
        long highest = 0;
        for (Peer peer : peers.values()) {
            if (peer.status.isPresent()) {
                highest = Math.max(highest, peer.status.get().finalizedHeight().number());
            }
        }
        return new Height(highest);
    }

    /**
     * Returns the greatest finalized height that an honest validator is certain to have reached. Validators with more
     * power than may be Byzantine report at least this height. It is empty if too few validators are connected.
     */
    public Optional<Height> credibleHeight(ValidatorSet set) {
        List<PeerId> highestFirst = new ArrayList<>(peers.keySet());
        highestFirst.sort(Comparator.comparing(this::finalizedHeight).reversed());
        Signers reporters = Signers.none(set.size());
        for (PeerId id : highestFirst) {
            Optional<ValidatorIndex> index = validator(id, set);
            if (index.isPresent()) {
                reporters = reporters.with(index.get());
                if (set.powerOf(reporters).compareTo(set.total().toleratedByzantine()) > 0) {
                    return Optional.of(finalizedHeight(id));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the validators of the latest set to which a peer reports a connection. It is empty if the peer has sent
     * no status, or one that fits none of the sets.
     */
    public Optional<Signers> connectionsOf(PeerId id, EpochSets sets) {
        ValidatorSet latest = sets.get(sets.latest()).orElseThrow();
        return status(id)
                .flatMap(status -> sets.get(status.round().epoch())
                        .filter(set -> set.size() == status.connected().setSize())
                        .map(set -> latest.translate(status.connected(), set)));
    }

    /** Returns false if a validator of the latest set is no peer, and every peer reports no connection to it. */
    public boolean mayReach(ValidatorIndex validator, EpochSets sets) {
        return of(validator, sets.get(sets.latest()).orElseThrow()).isPresent()
                || peers.keySet().stream()
                        .anyMatch(id -> connectionsOf(id, sets)
                                .map(connected -> connected.contains(validator))
                                .orElse(true));
    }

    /** Returns the peers that do not report a direct connection to a validator. */
    public List<PeerId> notConnectedTo(ValidatorIndex author, ValidatorSet set, Round round) {
        if (fullyConnected.getOrDefault(round.epoch(), 0) == peers.size()) {
            // Usually every peer is connected to all validators, and the peers need not be checked one by one.
            return List.of();
        }
        List<PeerId> others = new ArrayList<>();
        for (Map.Entry<PeerId, Peer> entry : peers.entrySet()) {
            Peer peer = entry.getValue();
            if (!peer.is(author, set) && !reportsConnection(peer, author, set, round)) {
                others.add(entry.getKey());
            }
        }
        return others;
    }

    /**
     * The same without the validators that have not sent a status yet. When all start together, those are most peers.
     */
    List<PeerId> knownNotConnectedTo(ValidatorIndex author, ValidatorSet set, Round round) {
        if (fullyConnected.getOrDefault(round.epoch(), 0) + awaitingStatus.size() == peers.size()) {
            return List.of();
        }
        return notConnectedTo(author, set, round).stream()
                .filter(peer -> !awaitingStatus.contains(peer))
                .toList();
    }

    private static boolean reportsConnection(Peer peer, ValidatorIndex author, ValidatorSet set, Round round) {
        if (peer.status.isEmpty()) {
            return false;
        }
        Status status = peer.status.get();
        return status.round().epoch().equals(round.epoch())
                && status.connected().setSize() == set.size()
                && status.connected().contains(author);
    }
}
