package io.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No collection becomes slow on keys that a peer or caller has chosen to collide: CONTRIBUTING.md, Hash tables. */
@Tag("gate")
class HashKeysTest {
    /** These modules have neither peers nor callers, and make up all their keys themselves. */
    private static final Set<String> TEST_TOOLS = Set.of("simulator", "testkit", "tests");

    @TempDir
    Path directory = Path.of("");

    @Test
    void noCollectionOfTheMainCodeDegradesOnCollidingKeys() throws IOException {
        List<Path> sources = MainSources.all().stream()
                .filter(file -> !TEST_TOOLS.contains(file.getName(1).toString()))
                .filter(file -> !file.toString().matches("../apps/.+/simulation/.+"))
                .toList();

        assertThat(HashKeyRule.violations(sources))
                .as("see CONTRIBUTING.md, Hash tables")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Map<Plain, String> map = new LinkedHashMap<>()",
                "new HashSet<List<String>>()",
                "new HashSet<com.google.protobuf.ByteString>()",
                "new HashSet<Ordered>()",
                "new HashSet<Inheriting>()",
                "new HashSet<T>()",
                "new LinkedHashMap<Plain, String>() {}",
                "Set<Optional<String>> set = java.util.concurrent.ConcurrentHashMap.newKeySet()",
                "io.quorate.network.memory.BoundedMap.<Plain, String>fifo(1)",
                "plain.distinct()",
                "plain.collect(Collectors.toSet())",
                "plain.collect(Collectors.toCollection(LinkedHashSet::new))",
                "names.stream().collect(Collectors.groupingBy(Plain::new))",
                "names.stream().collect(Collectors.toMap(Plain::new, name -> 1))",
                "names.stream().collect(Collectors.toUnmodifiableSet())",
                "Set.copyOf(names)",
                "Set.of(names.toArray(String[]::new))",
                "Optional.of(names).map(Set::copyOf)",
                "Map.copyOf(new TreeMap<String, String>())"
            })
    void aCollectionThatCanDegradeIsFound(String statement) throws IOException {
        assertThat(violations(statement)).singleElement().asString().contains("Planted.java:7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new HashSet<>(names)",
                "new TreeSet<Ordered>()",
                "new HashSet<Planted<T>>()",
                "Set.copyOf(List.of(Thread.State.NEW))",
                "Set.of(1, 2)",
                "@SuppressWarnings(\"HashKeys\") var set = new HashSet<Plain>()"
            })
    void aCollectionThatCannotDegradeOrIsExemptIsAccepted(String statement) throws IOException {
        assertThat(violations(statement)).isEmpty();
    }

    private List<String> violations(String statement) throws IOException {
        return HashKeyRule.violations(
                List.of(Files.writeString(directory.resolve("Planted.java"), """
            package planted; import java.util.*; import java.util.stream.*;
            final class Planted<T> {
                record Plain(String name) {}
                interface Ordered extends Comparable<Ordered> { default int compareTo(Ordered other) { return 0; } }
                record Inheriting(String name) implements Ordered {}
                void run(List<String> names, Stream<Plain> plain) {
                    STATEMENT;
                }
            }
            """.replace("STATEMENT", statement))));
    }
}
