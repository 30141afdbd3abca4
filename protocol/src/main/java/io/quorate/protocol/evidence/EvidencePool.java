package io.quorate.protocol.evidence;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Holds verified evidence of offences that are not recorded on chain yet. For each {@link Offence}, the first evidence
 * that was received is kept.
 *
 * <p>Limits: {@link #MAX_COLLUSIONS} collusions for each epoch, and {@link #CAPACITY} pieces in all. When the pool is
 * full, an equivocation replaces the newest invalid proposal, and a collusion the newest evidence that is not a
 * collusion; anything else is refused. See consensus.md, Evidence. Not thread-safe.
 */
public final class EvidencePool {
    /** Maximum number of pieces of evidence. */
    public static final int CAPACITY = 1_024;

    /** Maximum number of collusions per epoch, because each holds two certificates. */
    static final int MAX_COLLUSIONS = 4;

    /** Ticks between the turns of two replicas to submit the same evidence: 2 s. */
    static final int TURN_TICKS = 8;

    /** Number of replicas with a turn of their own; all others submit after them. */
    static final int TURNS = 16;

    /** Ticks after which evidence is submitted again if it is not on chain: 75 s. */
    static final int RESUBMIT_TICKS = 300;

    /**
     * Maximum number of submissions in one tick: each may be a transaction of maximum size, which is sent to all peers.
     */
    static final int MAX_SUBMISSIONS_PER_TICK = 16;

    /** All evidence, by the offences that it proves. */
    @SuppressWarnings("HashKeys") // each key costs a validator a proven offence
    private final Map<List<Offence>, Entry> entries = new LinkedHashMap<>();

    /** All offences that some evidence in the pool proves. */
    private final Set<Offence> proven = new LinkedHashSet<>();

    private int rotation;

    private static final class Entry {
        private final Evidence evidence;
        /** Decides which validator submits first. It is derived from the evidence, so that the cost is shared. */
        private final int turnOffset;

        /** The connected peers that have sent evidence of the same offences. */
        private final Set<PeerId> holders = new TreeSet<>();

        private int waited;
        private Optional<Integer> submittedAt = Optional.empty();

        Entry(Evidence evidence) {
            this.evidence = evidence;
            byte[] hash = hash(evidence).toBytes();
            this.turnOffset = Byte.toUnsignedInt(hash[0]) << 8 | Byte.toUnsignedInt(hash[1]);
        }
    }

    /** Adds evidence; false if all its offences are known, or there is no room. */
    public boolean add(Evidence evidence) {
        List<Offence> offences = Offence.of(evidence);
        if (offences.stream().allMatch(this::contains) || !hasRoom(evidence)) {
            return false;
        }
        if (entries.size() >= CAPACITY) {
            victim(evidence.misbehaviour()).ifPresent(entries::remove);
            reindexOffences();
        }
        entries.put(offences, new Entry(evidence));
        proven.addAll(offences);
        return true;
    }

    private boolean hasRoom(Evidence evidence) {
        if (evidence.misbehaviour() == Misbehaviour.COLLUSION
                && entries.keySet().stream()
                                .map(held -> held.getFirst())
                                .filter(held -> held.misbehaviour() == Misbehaviour.COLLUSION
                                        && held.epoch().equals(evidence.round().epoch()))
                                .count()
                        >= MAX_COLLUSIONS) {
            return false;
        }
        return entries.size() < CAPACITY || victim(evidence.misbehaviour()).isPresent();
    }

    /** The evidence that is evicted for new evidence when the pool is full. */
    private Optional<List<Offence>> victim(Misbehaviour incoming) {
        return entries.keySet().stream()
                .filter(held -> switch (incoming) {
                    case INVALID_PROPOSAL -> false;
                    case EQUIVOCATION -> held.getFirst().misbehaviour() == Misbehaviour.INVALID_PROPOSAL;
                    case COLLUSION -> held.getFirst().misbehaviour() != Misbehaviour.COLLUSION;
                })
                .reduce((older, newer) -> newer);
    }

    private void reindexOffences() {
        proven.clear();
        entries.keySet().forEach(proven::addAll);
    }

    /** Whether some evidence in the pool proves an offence. */
    public boolean contains(Offence offence) {
        return offence.isIn(proven);
    }

    /** Records that a connected peer knows the offences of this evidence. Ignored if the pool does not have them. */
    public void recordHolder(Evidence evidence, PeerId peer) {
        Optional.ofNullable(entries.get(Offence.of(evidence))).ifPresent(entry -> entry.holders.add(peer));
    }

    /** Whether a peer is known to have evidence of the same offences. */
    public boolean isHeldBy(Evidence evidence, PeerId peer) {
        return Optional.ofNullable(entries.get(Offence.of(evidence)))
                .filter(entry -> entry.holders.contains(peer))
                .isPresent();
    }

    /** Called when a peer disconnects: it may have lost its evidence when it comes back. */
    public void forget(PeerId peer) {
        entries.values().forEach(entry -> entry.holders.remove(peer));
    }

    /** Removes the evidence that is useless. */
    public void drop(Predicate<Evidence> useless) {
        if (entries.values().removeIf(entry -> useless.test(entry.evidence))) {
            reindexOffences();
        }
    }

    /** All evidence, oldest first. */
    public List<Evidence> all() {
        return entries.values().stream().map(entry -> entry.evidence).toList();
    }

    /** Number of pieces of evidence. */
    public int size() {
        return entries.size();
    }

    /** One piece of evidence, another each time, to send it to peers again. */
    public Optional<Evidence> next() {
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        rotation = (rotation + 1) % entries.size();
        return entries.values().stream()
                .skip(rotation)
                .map(entry -> entry.evidence)
                .findFirst();
    }

    /**
     * Called each tick; returns the evidence that this replica should submit now.
     *
     * @param self this replica's index in the current validator set, if it is a member
     * @param setSize the size of the current validator set
     */
    public List<Evidence> due(Optional<ValidatorIndex> self, int setSize) {
        List<Evidence> due = new ArrayList<>();
        for (Entry entry : entries.values()) {
            int from = entry.submittedAt.map(at -> at + RESUBMIT_TICKS).orElse(TURN_TICKS * turn(entry, self, setSize));
            if (entry.waited >= from && due.size() < MAX_SUBMISSIONS_PER_TICK) {
                due.add(entry.evidence);
                entry.submittedAt = Optional.of(entry.waited);
            }
            entry.waited++;
        }
        return due;
    }

    private static int turn(Entry entry, Optional<ValidatorIndex> self, int setSize) {
        return self.map(index -> Math.min(TURNS, Math.floorMod(index.number() - entry.turnOffset, setSize)))
                .orElse(TURNS);
    }

    /** The id of a piece of evidence: the hash of its bytes. */
    public static Hash hash(Evidence evidence) {
        return Sha256.hash(StoredForms.encode(evidence));
    }
}
