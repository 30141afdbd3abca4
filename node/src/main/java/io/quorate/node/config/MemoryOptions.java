package io.quorate.node.config;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.dataformat.toml.TomlFactory;
import io.quorate.crypto.file.TextFile;
import io.quorate.node.memory.MachineMemory;
import io.quorate.node.memory.MemoryBudget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Prints the options of Java that follow from a node's setting {@code memory}. Java's limits are fixed before any of
 * its code runs, so the launcher runs this program first. Every start waits for it, which is why it looks up this one
 * setting without loading {@link Settings} or the parser of the command line.
 */
public final class MemoryOptions {
    private static final String MEMORY = "memory";

    private MemoryOptions() {}

    /** Takes the node's arguments and environment, and prints one line, even if they are wrong. */
    public static void main(String[] arguments) {
        List<String> given = List.of(variable("QUORATE_JAVA_OPTS").split("\\s+", -1));
        System.out.println(String.join(" ", budget(arguments).javaOptions(given)));
    }

    private static MemoryBudget budget(String[] arguments) {
        try {
            String size = option(arguments, "--" + MEMORY, variable("QUORATE_MEMORY"));
            if (size.isEmpty()) {
                size = sizeIn(Path.of(option(arguments, "--config", variable(Settings.CONFIG_VARIABLE))));
            }
            return size.isEmpty() ? MemoryBudget.byDefault(MachineMemory.read(), 1) : MemoryBudget.parse(size);
        } catch (IOException | RuntimeException e) {
            // The node finds the same mistake, and reports it with its origin and the right exit status.
            return MemoryBudget.MINIMUM;
        }
    }

    private static String variable(String name) {
        return System.getenv().getOrDefault(name, "");
    }

    private static String option(String[] arguments, String name, String otherwise) {
        for (int i = arguments.length - 1; i >= 0; i--) {
            if (arguments[i].startsWith(name + "=")) {
                return arguments[i].substring(name.length() + 1);
            }
            if (i > 0 && arguments[i - 1].equals(name)) {
                return arguments[i];
            }
        }
        return otherwise;
    }

    /** Empty if the file does not set it. */
    private static String sizeIn(Path file) throws IOException {
        // A pipe can be read only once, and the node needs it.
        if (!Files.isRegularFile(file)) {
            return "";
        }
        String text = new String(TextFile.read(file, SettingsLayer.MAX_BYTES), StandardCharsets.UTF_8);
        if (!text.contains(MEMORY)) {
            return ""; // which spares loading the parser
        }
        try (JsonParser toml = new TomlFactory().createParser(text)) {
            while (toml.nextValue() != null) {
                if (MEMORY.equals(toml.currentName())) {
                    return toml.getText();
                }
            }
            return "";
        }
    }
}
