package io.quorate.cli.node;

import io.quorate.network.memory.MemoryBudget;
import io.quorate.node.config.OperatorException;
import io.quorate.node.config.Settings;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Prints Java's options for a node's {@code --memory}. The launcher runs this first, as a heap's limit is fixed at the start. */
public final class MemoryOptions {
    private MemoryOptions() {}

    /** Takes the node's command line. */
    public static void main(String[] arguments) {
        new PrintStream(System.out, true, StandardCharsets.UTF_8)
                .println(String.join(" ", of(List.of(arguments), System.getenv())));
    }

    static List<String> of(List<String> words, Map<String, String> environment) {
        return budget(words, environment)
                .javaOptions(List.of(
                        environment.getOrDefault("QUORATE_JAVA_OPTS", "").split("\\s+", -1)));
    }

    private static MemoryBudget budget(List<String> words, Map<String, String> environment) {
        Map<String, String> variables = new TreeMap<>(environment);
        Optional<String> named = Optional.ofNullable(variables.remove(Settings.CONFIG_VARIABLE));
        Map<String, String> options =
                value(words, "--memory").map(size -> Map.of("memory", size)).orElse(Map.of());
        try {
            // A pipe can be read only once, and the node needs it.
            Optional<Path> file =
                    value(words, "--config").or(() -> named).map(Path::of).filter(Files::isRegularFile);
            return Settings.memory(file, variables, options);
        } catch (OperatorException | IllegalArgumentException e) {
            // The node reports this error, together with all others.
            return MemoryBudget.MINIMUM;
        }
    }

    /** Picocli would take longer than all the rest. */
    private static Optional<String> value(List<String> words, String option) {
        int at = words.indexOf(option);
        return at >= 0
                ? words.stream().skip(at + 1L).findFirst()
                : words.stream()
                        .filter(word -> word.startsWith(option + "="))
                        .map(word -> word.substring(option.length() + 1))
                        .findFirst();
    }
}
