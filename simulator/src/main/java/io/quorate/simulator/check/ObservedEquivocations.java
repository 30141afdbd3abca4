package io.quorate.simulator.check;

import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Computes which equivocations one honest node must have detected since it started, from the messages that were
 * delivered to it. See consensus.md, Evidence: a vote that contradicts a held vote is kept, however late it arrives. A
 * node holds votes within the window of views, in its current epoch and the one before. A restart clears them.
 */
final class ObservedEquivocations {
    /** The latest view that the node entered, in its current epoch and the one before. */
    private final TreeMap<Epoch, View> entered = new TreeMap<>();

    private final TreeMap<Round, Map<ValidatorIndex, List<VoteSubject>>> held = new TreeMap<>();
    /**
     * Offences in rounds that the node has not entered. validators.md: evidence of future rounds is never pooled.
     */
    private final Map<Offence, Round> ahead = new LinkedHashMap<>();

    /** The node restarted and lost the votes that it held in memory. */
    void restart() {
        entered.clear();
        held.clear();
        ahead.clear();
    }

    void entered(Round round) {
        entered.put(round.epoch(), round.view());
        if (entered.size() > 2) {
            entered.pollFirstEntry();
        }
        held.headMap(new Round(entered.firstKey(), View.ZERO)).clear();
        long lowest = round.view().number() - 2L * ConsensusConfig.WINDOW;
        if (lowest > 0) {
            held.subMap(new Round(round.epoch(), View.ZERO), new Round(round.epoch(), new View(lowest)))
                    .clear();
        }
    }

    /** Whether the node must accept a vote of this round if it arrives now. */
    boolean mustAccept(Round round) {
        View latest = entered.get(round.epoch());
        return latest != null && Math.abs(round.view().number() - latest.number()) < ConsensusConfig.WINDOW;
    }

    /** Whether the node is in this epoch. */
    boolean isIn(Epoch epoch) {
        return !entered.isEmpty() && entered.lastKey().equals(epoch);
    }

    boolean holds(VoteSubject subject, ValidatorIndex validator) {
        return of(subject.round(), validator).contains(subject);
    }

    /** Records a vote that the node received; returns the earlier votes that it contradicts. */
    List<VoteSubject> received(VoteSubject subject, ValidatorIndex validator) {
        List<VoteSubject> before = of(subject.round(), validator);
        List<VoteSubject> contradicted =
                before.stream().filter(other -> contradict(other, subject)).toList();
        if (!before.contains(subject)) {
            held.computeIfAbsent(subject.round(), unknown -> new TreeMap<>())
                    .computeIfAbsent(validator, unknown -> new ArrayList<>())
                    .add(subject);
        }
        if (!contradicted.isEmpty()) {
            Offence offence = new Offence(subject.round().epoch(), validator, Misbehaviour.EQUIVOCATION);
            ahead.merge(offence, subject.round(), (one, other) -> one.isAfter(other) ? other : one);
        }
        return contradicted;
    }

    /** Returns, once, the offences whose rounds the node has entered or passed by the end of a step. */
    List<Offence> due() {
        if (ahead.isEmpty() || entered.isEmpty()) {
            return List.of();
        }
        Round latest = new Round(entered.lastKey(), entered.lastEntry().getValue());
        List<Offence> due = ahead.entrySet().stream()
                .filter(entry -> !entry.getValue().isAfter(latest))
                .map(Map.Entry::getKey)
                .toList();
        due.forEach(ahead::remove);
        return due;
    }

    private List<VoteSubject> of(Round round, ValidatorIndex validator) {
        return held.getOrDefault(round, Collections.emptyMap()).getOrDefault(validator, List.of());
    }

    /**
     * Whether two votes are a pair of the table in consensus.md, Evidence. Computed here, not by the code under test.
     */
    private static boolean contradict(VoteSubject one, VoteSubject other) {
        boolean same = one.kind() == other.kind() && one.kind() != VoteKind.NULLIFY;
        boolean nullifyAndFinalize =
                one.kind() != other.kind() && one.kind() != VoteKind.NOTARIZE && other.kind() != VoteKind.NOTARIZE;
        return !one.equals(other) && (same || nullifyAndFinalize);
    }
}
