package io.quorate.node.snapshot;

import static io.quorate.system.fuzz.Oracles.canonical;
import static io.quorate.system.fuzz.Oracles.require;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SnapshotLayout;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.system.fuzz.FuzzTarget;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The messages of snapshot sync: only the certified block, and only entries of its state, are accepted. */
public final class SnapshotTarget implements FuzzTarget {
    private static final Height HEIGHT = SnapshotSample.HEIGHT;

    private final SnapshotSample sample = SnapshotSample.withFirstModules();
    private final SnapshotVerifier verifier = new SnapshotVerifier(sample.genesis(), SnapshotSample.SCHEME);
    private final SortedState served = sample.state();
    private final List<StateEntry> entries = sample.entries();
    private final Map<StateKey, byte[]> values =
            entries.stream().collect(Collectors.toMap(StateEntry::key, StateEntry::value));

    static Reply reply(SnapshotSample sample) {
        return new Reply(HEIGHT, HEIGHT, Optional.of(sample.offer()), Optional.empty(), List.of());
    }

    static Part part(List<StateEntry> entries) {
        return new Part(HEIGHT, new byte[] {0}, true, entries);
    }

    @Override
    public List<byte[]> seeds() {
        var offer = sample.offer();
        var trusted = new SnapshotContent.TrustedHeader(offer.header(), offer.set());
        return Stream.<SnapshotContent>of(
                        new SnapshotContent.Query(new Height(1), new Epoch(1), new Height(2), HEIGHT, true),
                        new SnapshotContent.None(HEIGHT),
                        new Request(HEIGHT, new byte[] {0}, new byte[] {1}),
                        new Request(
                                HEIGHT,
                                entries.get(1).key().toBytes(),
                                entries.get(3).key().toBytes()),
                        reply(sample),
                        new Reply(HEIGHT, HEIGHT, Optional.of(offer), Optional.of(trusted), offer.path()),
                        part(entries.subList(0, 2)),
                        part(entries.subList(entries.size() - 3, entries.size())))
                .map(SnapshotContent::encode)
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        return canonical(input, SnapshotContent::decode, SnapshotContent::encode)
                .filter(this::isValid)
                .isPresent();
    }

    private boolean isValid(SnapshotContent content) {
        if (content instanceof Request request) {
            SnapshotContent.decode(SnapshotContent.encode(Part.read(served, request, 1_024)));
        } else if (content instanceof Reply reply && reply.offer().isPresent()) {
            boolean valid = verifier.verify(reply, sample.genesis().time()).isEmpty();
            require(
                    !valid || reply.offer().get().header().equals(sample.offer().header()),
                    "an altered offer is refused");
            return valid;
        } else if (content instanceof Part part) {
            // Pages come first, into an empty store. The other entries are checked against them.
            return passesAudit(key -> Optional.empty(), part)
                    | passesAudit(key -> Optional.ofNullable(key.first() == 0 ? values.get(key) : null), part);
        }
        return true;
    }

    private boolean passesAudit(ReadableState staged, Part part) {
        var audit = sample.layout().audit(staged, sample.offer().header().stateRoot(), part.entries(), leaf -> false);
        if (!(audit instanceof SnapshotLayout.Audit.Valid valid)) {
            return false;
        }
        // An entry that is staged already is ignored, so it is the changes that must be true.
        valid.changes()
                .entries()
                .forEach((key, value) ->
                        require(Arrays.equals(value.orElseThrow(), values.get(key)), "no altered entry is staged"));
        return true;
    }
}
