package io.quorate.apps.decisions.client;

import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Receipt;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the decision that a verified receipt proves: opener, rules, electors, votes with their keys, and result. */
public final class ProvenDecision {
    private ProvenDecision() {}

    /**
     * The decision at the time of the receipt's block; empty if the receipt proves something else, or that there is
     * none.
     *
     * @throws IllegalArgumentException if the decision is malformed, or has a format that this version does not know
     */
    public static Optional<DecisionView> of(Outcome.Proven proven) {
        if (!(proven.claim() instanceof Receipt.Entry entry && entry.kind().equals(DecisionEntries.DECISION))) {
            return Optional.empty();
        }
        DecisionEntries names = new DecisionEntries();
        Map<StateKey, Optional<byte[]>> state = new HashMap<>();
        Stream.concat(Stream.of(entry), entry.parts().stream())
                .forEach(each -> state.put(names.key(each.kind(), each.name()).orElseThrow(), each.value()));
        // An entry that the receipt lacks is unknown, not absent.
        DecisionQueries queries = new DecisionQueries(key -> Optional.ofNullable(state.get(key))
                .orElseThrow(() -> new IllegalArgumentException("the receipt lacks a part of the decision")));
        try {
            return queries.decision(entry.name(), proven.under().time());
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("the weights of the decision overflow", e);
        }
    }
}
