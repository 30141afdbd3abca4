package io.quorate.simulator.cluster;

import io.quorate.protocol.types.Round;
import io.quorate.simulator.time.HashMix;
import java.util.List;
import java.util.TreeSet;

/** Counts the events of a run. */
final class RunStatistics {
    private final TreeSet<Integer> accused = new TreeSet<>();
    private Round latest = Round.GENESIS;
    private long views;
    private long messages;
    private long crashes;
    private long peerFaults;
    private long fingerprint;

    /** An honest node entered a round. */
    void entered(Round round) {
        if (round.isAfter(latest)) {
            views += round.epoch().equals(latest.epoch())
                    ? round.view().number() - latest.view().number()
                    : round.view().number();
            latest = round;
        }
    }

    void delivered() {
        messages++;
    }

    void crashed() {
        crashes++;
    }

    /** A node penalized a peer for a fault. */
    void penalized() {
        peerFaults++;
    }

    /** There is a proof against a validator, even an honest one. */
    void accused(int validator) {
        accused.add(validator);
    }

    /** Adds an event of a node to the fingerprint of the run. */
    void addToFingerprint(long now, int node, long what) {
        fingerprint = HashMix.of(HashMix.of(fingerprint, now), what << 20 ^ node);
    }

    /** Number of views so far. */
    long views() {
        return views;
    }

    long messages() {
        return messages;
    }

    long crashes() {
        return crashes;
    }

    long peerFaults() {
        return peerFaults;
    }

    List<Integer> accused() {
        return List.copyOf(accused);
    }

    long fingerprint() {
        return fingerprint;
    }
}
