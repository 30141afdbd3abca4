package io.quorate.protocol.memory;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteSubject;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The durable entries of a signing journal, indexed for the checks of simulations and tests. */
public final class JournalIndex {
    private final Set<VoteSubject> votes = new LinkedHashSet<>();
    private final TreeSet<VoteSubject> certificates = new TreeSet<>();
    private final Map<BlockId, Block> blocks = new LinkedHashMap<>();
    private Round floor = Round.GENESIS;

    public void add(Entry entry) {
        switch (entry) {
            case Entry.Signed signed -> votes.add(signed.vote().subject());
            case Entry.Held held -> certificates.add(held.certificate().subject());
            case Entry.Stored stored -> blocks.put(stored.block().id(), stored.block());
            case Entry.Floor raised when raised.round().isAfter(floor) -> floor = raised.round();
            default -> {}
        }
    }

    public void clear() {
        votes.clear();
        certificates.clear();
        blocks.clear();
        floor = Round.GENESIS;
    }

    /**
     * Whether this vote survives a crash, or its round is not above the durable floor, so that nothing is signed in it
     * any more.
     */
    public boolean isDurable(VoteSubject subject) {
        return votes.contains(subject) || !subject.round().isAfter(floor);
    }

    /** The subjects of the durable certificates, sorted. */
    public NavigableSet<VoteSubject> certificates() {
        return Collections.unmodifiableNavigableSet(certificates);
    }

    /** A durable block. */
    public Optional<Block> block(BlockId id) {
        return Optional.ofNullable(blocks.get(id));
    }

    /** The durable blocks. */
    public Set<BlockId> blocks() {
        return Collections.unmodifiableSet(blocks.keySet());
    }

    /** The subjects of the durable votes. */
    public Set<VoteSubject> votes() {
        return Collections.unmodifiableSet(votes);
    }

    /** The durable floor: rounds up to it are never signed in again. */
    public Round floor() {
        return floor;
    }
}
