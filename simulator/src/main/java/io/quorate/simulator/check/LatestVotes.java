package io.quorate.simulator.check;

import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The votes that one validator signed in its latest rounds. */
final class LatestVotes {
    private static final int MAX_ROUNDS = 8_192;

    private final TreeMap<Round, Map<VoteKind, VoteSubject>> rounds = new TreeMap<>();

    /** All recorded votes. */
    List<VoteSubject> subjects() {
        return rounds.values().stream()
                .flatMap(round -> round.values().stream())
                .toList();
    }

    /** Whether a vote is recorded. */
    boolean has(VoteSubject subject) {
        return subject.equals(rounds.getOrDefault(subject.round(), new EnumMap<>(VoteKind.class))
                .get(subject.kind()));
    }

    /** The recorded votes of a round. */
    Collection<VoteSubject> of(Round round) {
        return rounds.getOrDefault(round, Collections.emptyMap()).values();
    }

    /** Records a vote, unless one of its kind is recorded for its round. */
    void add(VoteSubject subject) {
        rounds.computeIfAbsent(subject.round(), unknown -> new EnumMap<>(VoteKind.class))
                .putIfAbsent(subject.kind(), subject);
        if (rounds.size() > MAX_ROUNDS) {
            rounds.pollFirstEntry();
        }
    }
}
