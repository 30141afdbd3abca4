package io.quorate.simulator.check;

import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableKeys;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Compares two executions of one block on one state. */
public final class Divergence {
    private static final int MAX_SHOWN = 300;

    private Divergence() {}

    private record Difference(String what, String first, String second) {
        String text() {
            return what + ": " + first + ", and then " + second;
        }
    }

    /** The first difference: an entry of a table in key order, else a result, an event, or the work. */
    public static Optional<Violation> between(Height height, Execution one, Execution other, ModuleSchemas schemas) {
        Optional<Difference> difference = entry(one, other, schemas)
                .or(() -> first("the result of transaction", one.results(), other.results()))
                .or(() -> first("event", one.events(), other.events()));
        if (difference.isEmpty()
                && one.work() == other.work()
                && one.stateRoot().equals(other.stateRoot())) {
            return Optional.empty();
        }
        String observed =
                difference.map(Difference::text).orElse("the number or the order of reads and writes differs");
        return Optional.of(new Violation(Invariant.DETERMINISM, "in block " + height + " " + observed));
    }

    private static Optional<Difference> entry(Execution one, Execution other, ModuleSchemas schemas) {
        SortedSet<StateKey> keys = new TreeSet<>(one.changes().entries().keySet());
        keys.addAll(other.changes().entries().keySet());
        return keys.stream()
                .filter(key -> !change(one, key).equals(change(other, key)))
                .flatMap(key -> TableKeys.path(key).stream()
                        .map(path -> new Difference(
                                "the first key that differs is " + path,
                                show(path, change(one, key), schemas),
                                show(path, change(other, key), schemas))))
                .findFirst();
    }

    /** What an execution did to a key. A change without a value is a deletion. */
    private record Change(Optional<Bytes> value) {}

    private static Optional<Change> change(Execution execution, StateKey key) {
        return execution.changes().of(key).map(value -> new Change(value.map(Bytes::of)));
    }

    private static String show(String path, Optional<Change> change, ModuleSchemas schemas) {
        Table<?> table = schemas.tables()
                .filter(each -> path.startsWith(each + "/"))
                .findFirst()
                .orElseThrow();
        return change.map(made -> made.value()
                        .map(bytes -> "{" + cut(table.decode(bytes.toBytes())) + "}")
                        .orElse("deleted"))
                .orElse("not written");
    }

    private static Optional<Difference> first(String what, List<?> one, List<?> other) {
        for (int at = 0; at < Math.max(one.size(), other.size()); at++) {
            String left = at < one.size() ? one.get(at).toString() : "none";
            String right = at < other.size() ? other.get(at).toString() : "none";
            if (!left.equals(right)) {
                return Optional.of(new Difference(what + " " + at + " differs", cut(left), cut(right)));
            }
        }
        return Optional.empty();
    }

    private static String cut(Object value) {
        String text = value.toString().strip().replaceAll("\\s+", " ");
        return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "...";
    }
}
