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
 *
 * @param begins the epoch in which the latest waiting change of each account begins, for those that begin soon
 * @param sets the validator set of the current epoch, and those of the following ones up to the last of these changes.
 *     It has the next epoch's in any case, since jailings and new keys do not wait in the queue.
 */
public record ActivationForecast(SortedMap<PublicKey, Epoch> begins, SortedMap<Epoch, ValidatorSet> sets) {
    /** Maximum number of epochs to look ahead. */
    private static final int MAX_EPOCHS = 16;

    /** The forecast as the queue stands in a state. */
    public static ActivationForecast of(ReadableState state) {
        ActivationQueue queue = ActivationQueue.of(state);
        TreeMap<Long, PublicKey> waiting = new TreeMap<>();
        for (long number = queue.first(); number < queue.next(); number++) {
            long position = number;
            ActivationQueue.at(state, number).ifPresent(entry -> waiting.put(position, entry.account()));
        }
        TreeMap<PublicKey, Epoch> begins = new TreeMap<>();
        TreeMap<Epoch, ValidatorSet> sets = new TreeMap<>();
        Overlay future = new Overlay(state);
        Epoch current = PastSets.of(state).current();
        sets.put(current, lastBlock(future, current).validators());
        do {
            Epoch next = sets.lastKey().next();
            sets.put(next, end(future, sets.lastKey()));
            waiting.entrySet().removeIf(entry -> {
                boolean done = ActivationQueue.at(future, entry.getKey()).isEmpty();
                if (done) {
                    begins.put(entry.getValue(), next);
                }
                return done;
            });
        } while (sets.size() <= MAX_EPOCHS && !waiting.isEmpty());
        Epoch last = begins.values().stream().max(Comparator.naturalOrder()).orElse(current.next());
        return new ActivationForecast(
                Collections.unmodifiableSortedMap(begins), Collections.unmodifiableSortedMap(sets.headMap(last, true)));
    }

    private static ValidatorSet end(Overlay future, Epoch epoch) {
        return new EpochEnd(future, lastBlock(future, epoch), Staking.DEFAULT, new ArrayList<>()).run();
    }

    private static BlockContext lastBlock(Overlay future, Epoch epoch) {
        // Neither the time nor the weights of leaders matter for the queue.
        return PastSets.trialBlock(future, epoch, new BlockTime(0), true);
    }
}
