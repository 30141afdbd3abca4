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
 * A query of {@code tx_search} or {@code subscribe}: conditions joined by AND. Only {@code tx.height} is compared as a
 * number. All other conditions are equalities of texts.
 *
 * @param event the value of {@code tm.event}
 * @param hash the value of {@code tx.hash}
 * @param heights what the conditions on {@code tx.height} allow
 * @param terms the other conditions, which different events may meet, except in a search of the index
 */
record CometQuery(Optional<String> event, Optional<Hash> hash, Optional<Heights> heights, List<EventTerm> terms) {
    static final String TX = "Tx";
    static final String BLOCK = "NewBlock";
    static final String HEADER = "NewBlockHeader";

    private static final String HEIGHT = "tx.height";
    private static final int MAX_LENGTH = 1_024;
    private static final int MAX_CONDITIONS = 16;
    private static final Pattern OPERATOR =
            Pattern.compile("\\s*+([^\\s=<>!'\"()]++)\\s*+([<>]=?|CONTAINS|EXISTS|=\\s*+(?:DATE|TIME)|=)");
    private static final Pattern OPERAND = Pattern.compile("\\s*+(?:'([^']*+)'|([0-9][0-9.]*+))\\s*+(AND\\s|\\z)");

    /** A range that includes both ends. It is empty if they are in the wrong order. */
    record Heights(long first, long last) {
        static final Heights ALL = new Heights(0, Long.MAX_VALUE);

        /** The part that meets a further condition. */
        Heights and(String operator, long operand) {
            // No block has a height at or beyond these limits, which keep the sums from overflowing.
            long height = Math.max(0, Math.min(operand, Long.MAX_VALUE - 1));
            return switch (operator) {
                case "<" -> new Heights(first, Math.min(last, height - 1));
                case "<=" -> new Heights(first, Math.min(last, height));
                case ">" -> new Heights(Math.max(first, height + 1), last);
                case ">=" -> new Heights(Math.max(first, height), last);
                default -> new Heights(Math.max(first, height), Math.min(last, height));
            };
        }

        boolean contains(long height) {
            return first <= height && height <= last;
        }
    }

    private record Condition(String key, String operator, String operand) {}

    /** Throws a {@link CometException} if the query is malformed or is not served. */
    static CometQuery parse(String text) {
        List<EventTerm> terms = new ArrayList<>();
        Optional<Heights> heights = Optional.empty();
        for (Condition condition : conditions(text)) {
            if (condition.key().equals(HEIGHT)) {
                heights =
                        Optional.of(heights.orElse(Heights.ALL).and(condition.operator(), height(condition.operand())));
            } else {
                terms.add(EventTerm.of(condition.key(), condition.operand()));
            }
        }
        Optional<String> event = take(terms, "tm.event");
        if (!List.of(TX, BLOCK, HEADER).contains(event.orElse(TX))) {
            throw CometException.invalid("this tm.event is not served: the adapter runs no consensus, and has only the"
                    + " events Tx, NewBlock and NewBlockHeader");
        }
        try {
            Optional<Hash> hash =
                    take(terms, "tx.hash").map(hex -> Hash.of(HexFormat.of().parseHex(hex)));
            return new CometQuery(event, hash, heights, List.copyOf(terms));
        } catch (IllegalArgumentException e) {
            throw CometException.invalid("tx.hash must have 64 hexadecimal digits");
        }
    }

    private static long height(String operand) {
        try {
            return Long.parseLong(operand);
        } catch (NumberFormatException e) {
            throw CometException.invalid("tx.height must be an integer of 64 bits");
        }
    }

    private static List<Condition> conditions(String text) {
        List<Condition> conditions = new ArrayList<>();
        Matcher operator = OPERATOR.matcher(text);
        Matcher operand = OPERAND.matcher(text);
        while (text.length() <= MAX_LENGTH && conditions.size() < MAX_CONDITIONS && operator.lookingAt()) {
            List<String> served = operator.group(1).equals(HEIGHT) ? List.of("=", "<", "<=", ">", ">=") : List.of("=");
            if (!served.contains(operator.group(2))) {
                throw CometException.invalid("the operator " + operator.group(2) + " is not served: the adapter indexes"
                        + " only whole texts and heights; use equalities and ranges of tx.height, joined by AND");
            }
            if (!operand.region(operator.end(), text.length()).lookingAt()) {
                break;
            }
            conditions.add(
                    new Condition(operator.group(1), operator.group(2), operand.group(operand.start(1) < 0 ? 2 : 1)));
            if (operand.group(3).isEmpty()) {
                return conditions;
            }
            operator.region(operand.end(), text.length());
        }
        throw CometException.invalid(
                "this query is not served: it must be 1 to " + MAX_CONDITIONS + " conditions joined by AND, in at most "
                        + MAX_LENGTH + " characters, such as app.key='a' AND tx.height>5");
    }

    private static Optional<String> take(List<EventTerm> terms, String key) {
        List<EventTerm> found = terms.stream()
                .filter(term -> term.key().toStringUtf8().equals(key))
                .toList();
        if (found.stream().anyMatch(term -> !term.equals(found.getFirst()))) {
            throw CometException.invalid("the query has different values for " + key + ", so nothing can match");
        }
        terms.removeAll(found);
        return found.stream().findFirst().map(term -> term.value().toStringUtf8());
    }

    boolean wants(String type) {
        return event.orElse(type).equals(type) && (type.equals(TX) || (hash.isEmpty() && heights.isEmpty()));
    }

    boolean matches(Hash txHash, ExecutedTx tx) {
        return (hash.isEmpty() || hash.get().equals(txHash))
                && heights.orElse(Heights.ALL).contains(tx.position().height())
                && matches(tx.result().getEventsList());
    }

    boolean matches(List<AbciEvent> events) {
        return terms.isEmpty() || EventTerm.in(events, false).containsAll(terms);
    }
}
