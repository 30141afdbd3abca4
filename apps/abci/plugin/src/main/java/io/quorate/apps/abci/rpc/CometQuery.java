package io.quorate.apps.abci.rpc;

import io.quorate.apps.abci.proto.AbciProto.AbciEvent;
import io.quorate.apps.abci.store.EventTerm;
import io.quorate.apps.abci.store.ExecutedTx;
import io.quorate.crypto.hash.Hash;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A query of {@code tx_search} or {@code subscribe}: equalities joined by AND. Values are compared as texts.
 *
 * @param event the value of {@code tm.event}
 * @param hash the value of {@code tx.hash}
 * @param height the value of {@code tx.height}
 * @param terms the other conditions, which different events of one transaction or block may meet
 */
record CometQuery(Optional<String> event, Optional<Hash> hash, Optional<Long> height, List<EventTerm> terms) {
    static final String TX = "Tx";
    static final String BLOCK = "NewBlock";
    static final String HEADER = "NewBlockHeader";

    private static final int MAX_LENGTH = 1_024;
    private static final int MAX_CONDITIONS = 16;
    private static final Pattern OPERATOR =
            Pattern.compile("\\s*+([^\\s=<>!'\"()]++)\\s*+([<>]=?|CONTAINS|EXISTS|=\\s*+(?:DATE|TIME)|=)");
    private static final Pattern OPERAND = Pattern.compile("\\s*+(?:'([^']*+)'|([0-9][0-9.]*+))\\s*+(AND\\s|\\z)");

    /** Throws a {@link CometException} if the query is malformed or is not served. */
    static CometQuery parse(String text) {
        List<EventTerm> terms = conditions(text);
        Optional<String> event = take(terms, "tm.event");
        if (!List.of(TX, BLOCK, HEADER).contains(event.orElse(TX))) {
            throw CometException.invalid("this tm.event is not served: the adapter runs no consensus, and has only the"
                    + " events Tx, NewBlock and NewBlockHeader");
        }
        try {
            Optional<Hash> hash =
                    take(terms, "tx.hash").map(hex -> Hash.of(HexFormat.of().parseHex(hex)));
            Optional<Long> height = take(terms, "tx.height").map(Long::parseLong);
            return new CometQuery(event, hash, height, List.copyOf(terms));
        } catch (IllegalArgumentException e) {
            throw CometException.invalid("tx.hash must have 64 hexadecimal digits, and tx.height must be an integer");
        }
    }

    private static List<EventTerm> conditions(String text) {
        List<EventTerm> terms = new ArrayList<>();
        Matcher operator = OPERATOR.matcher(text);
        Matcher operand = OPERAND.matcher(text);
        while (text.length() <= MAX_LENGTH && terms.size() < MAX_CONDITIONS && operator.lookingAt()) {
            if (!operator.group(2).equals("=")) {
                throw CometException.invalid("the operator " + operator.group(2) + " is not served: the adapter indexes"
                        + " and compares only whole texts; use equalities joined by AND");
            }
            if (!operand.region(operator.end(), text.length()).lookingAt()) {
                break;
            }
            terms.add(EventTerm.of(operator.group(1), operand.group(operand.start(1) < 0 ? 2 : 1)));
            if (operand.group(3).isEmpty()) {
                return terms;
            }
            operator.region(operand.end(), text.length());
        }
        throw CometException.invalid(
                "this query is not served: it must be 1 to " + MAX_CONDITIONS + " equalities joined by AND, in at most "
                        + MAX_LENGTH + " characters, such as app.key='a' AND tx.height=5");
    }

    private static Optional<String> take(List<EventTerm> terms, String key) {
        List<EventTerm> found = terms.stream()
                .filter(term -> term.key().toStringUtf8().equals(key))
                .toList();
        if (found.stream().anyMatch(term -> !term.equals(found.get(0)))) {
            throw CometException.invalid("the query has different values for " + key + ", so nothing can match");
        }
        terms.removeAll(found);
        return found.stream().findFirst().map(term -> term.value().toStringUtf8());
    }

    boolean wants(String type) {
        return event.orElse(type).equals(type) && (type.equals(TX) || (hash.isEmpty() && height.isEmpty()));
    }

    boolean matches(Hash txHash, ExecutedTx tx) {
        return (hash.isEmpty() || hash.get().equals(txHash))
                && (height.isEmpty() || height.get() == tx.position().height())
                && matches(tx.result().getEventsList());
    }

    boolean matches(List<AbciEvent> events) {
        return terms.isEmpty() || EventTerm.in(events, false).containsAll(terms);
    }
}
