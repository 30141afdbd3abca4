package io.quorate.chain.staking;

import io.quorate.chain.state.Overlay;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Forecasts when the changes in the activation queue begin. It ends epochs on a copy of the state, so it follows the
 * rules of {@link EpochEnd}. Later requests cannot delay a change, but a jailing can. See validators.md, Change.
 */
public final class ActivationForecast {
    /** Maximum number of epochs to look ahead. */
    private static final int MAX_EPOCHS = 16;

    private ActivationForecast() {}

    /** The epoch in which the latest waiting change of each account begins, for those that begin soon. */
    public static SortedMap<PublicKey, Epoch> of(ReadableState state) {
        ActivationQueue queue = ActivationQueue.of(state);
        if (queue.first() == queue.next()) {
            return Collections.emptySortedMap();
        }
        TreeMap<Long, PublicKey> waiting = new TreeMap<>();
        for (long number = queue.first(); number < queue.next(); number++) {
            long position = number;
            ActivationQueue.at(state, number).ifPresent(entry -> waiting.put(position, entry.account()));
        }
        TreeMap<PublicKey, Epoch> begins = new TreeMap<>();
        Overlay future = new Overlay(state);
        Epoch epoch = PastSets.of(state).current();
        for (int ended = 0; ended < MAX_EPOCHS && !waiting.isEmpty(); ended++) {
            end(future, epoch);
            Epoch next = epoch.next();
            waiting.entrySet().removeIf(entry -> {
                boolean done = ActivationQueue.at(future, entry.getKey()).isEmpty();
                if (done) {
                    begins.put(entry.getValue(), next);
                }
                return done;
            });
            epoch = next;
        }
        return Collections.unmodifiableSortedMap(begins);
    }

    /**
     * The validator set of the current epoch, and those of the following ones for as long as the queue changes them. It
     * has the next epoch's in any case, since jailings and new keys do not wait in the queue.
     */
    public static SortedMap<Epoch, ValidatorSet> sets(ReadableState state) {
        Overlay future = new Overlay(state);
        Epoch epoch = PastSets.of(state).current();
        Epoch last = of(state).values().stream().max(Comparator.naturalOrder()).orElse(epoch.next());
        TreeMap<Epoch, ValidatorSet> sets = new TreeMap<>();
        sets.put(epoch, lastBlock(future, epoch).validators());
        for (; last.isAfter(epoch); epoch = epoch.next()) {
            sets.put(epoch.next(), end(future, epoch));
        }
        return Collections.unmodifiableSortedMap(sets);
    }

    private static ValidatorSet end(Overlay future, Epoch epoch) {
        return new EpochEnd(future, lastBlock(future, epoch), Staking.DEFAULT, new ArrayList<>()).run();
    }

    private static BlockContext lastBlock(Overlay future, Epoch epoch) {
        // Neither the time nor the weights of leaders matter for the queue.
        return PastSets.trialBlock(future, epoch, new BlockTime(0), true);
    }
}
