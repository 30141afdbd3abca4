package io.quorate.node.config;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The options for Java that follow from a node's settings. Java's limits are fixed before any of its code runs, so the launcher asks this
 * program first. It reports no mistake, because the node does that.
 */
public final class LaunchOptions {
    private static final String CONFIG = "config";

    private LaunchOptions() {}

    /** Prints the options for a node's arguments, one on each line. A line in brackets names a section of {@code config/jvm.options}. */
    public static void main(String[] arguments) {
        System.out.println(String.join("\n", of(List.of(arguments), System.getenv())));
    }

    static List<String> of(List<String> arguments, Map<String, String> environment) {
        Settings settings = settings(options(arguments), environment);
        boolean hasDevelopmentKeys = settings.find(Setting.DEVELOPMENT_KEY).isPresent()
                || settings.find(Setting.CHAIN).equals(Optional.of("dev"));
        boolean isQuick = settings.find(Setting.COMPILER)
                .map(NodeConfig.Compiler.QUICK::equals)
                .orElse(hasDevelopmentKeys);
        List<String> lines = new ArrayList<>(List.of(isQuick ? "[quick-compiler]" : "[optimizing-compiler]"));
        List<String> given =
                List.of(environment.getOrDefault("QUORATE_JAVA_OPTS", "").split("\\s+", -1));
        lines.addAll(settings.get(Setting.MEMORY).javaOptions(given));
        return lines;
    }

    /** Picks the few options that matter here, since picocli would take longer than all the rest. */
    private static Map<String, String> options(List<String> arguments) {
        List<String> names = List.of(CONFIG, Setting.CHAIN.name(), Setting.MEMORY.name(), Setting.COMPILER.name());
        Map<String, String> options = new TreeMap<>();
        for (int at = 0; at < arguments.size(); at++) {
            String[] word = arguments.get(at).split("=", 2);
            String name = word[0].startsWith("--") ? word[0].substring(2) : "";
            if (names.contains(name) && (word.length == 2 || at + 1 < arguments.size())) {
                options.put(name, word.length == 2 ? word[1] : arguments.get(at + 1));
            } else if (DevelopmentKeys.byName(name).isPresent()) {
                options.put(Setting.DEVELOPMENT_KEY.name(), name);
            }
        }
        return options;
    }

    private static Settings settings(Map<String, String> options, Map<String, String> environment) {
        Map<String, String> variables = new TreeMap<>(environment);
        Optional<String> named = Optional.ofNullable(variables.remove(Settings.CONFIG_VARIABLE));
        Optional<String> file = Optional.ofNullable(options.remove(CONFIG)).or(() -> named);
        try {
            // A pipe can be read only once, and the node needs it.
            Optional<Path> config =
                    file.map(text -> UserPath.of(text, Path.of(""), variables)).filter(Files::isRegularFile);
            return Settings.read(config, variables, options, new Problems());
        } catch (OperatorException | InvalidPathException e) {
            return Settings.defaults();
        }
    }
}
