package io.quorate.client;

import io.quorate.api.http.TrustedNetwork;
import io.quorate.api.settings.WrittenPath;
import io.quorate.api.text.Nearest;
import io.quorate.api.text.Syntax;
import io.quorate.crypto.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * The content of the file {@code client.toml} (profiles.md, The file).
 *
 * @param byName the settings of each profile as they are written, with commas between URLs
 */
public record Profiles(Optional<String> defaultName, SortedMap<String, SortedMap<String, String>> byName) {
    /** The environment variable that names the file. */
    public static final String FILE_VARIABLE = "QUORATE_CLIENT_CONFIG";

    /** The environment variable that names a profile in place of the default one. */
    public static final String NAME_VARIABLE = "QUORATE_PROFILE";

    /** The key that names the default profile. */
    public static final String DEFAULT = "default";

    /** The table that has a section for each profile. */
    public static final String PROFILES = "profiles";

    private static final int MAX_BYTES = 1024 * 1024;

    /**
     * Where the file is or would be. Depends on these variables alone, so that a test never finds its developer's file.
     *
     * @throws IllegalArgumentException if the variable is not a path
     */
    public static Optional<Path> locate(Map<String, String> environment) throws IOException {
        String named = environment.getOrDefault(FILE_VARIABLE, "");
        if (!named.isEmpty()) {
            return Optional.of(WrittenPath.of(named, Path.of(""), environment).toAbsolutePath());
        }
        return directory(environment, "XDG_CONFIG_HOME")
                .or(() -> directory(environment, "HOME").map(home -> home.resolve(".config")))
                .map(config -> config.resolve("quorate").resolve("client.toml"));
    }

    private static Optional<Path> directory(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable)).map(Path::of).filter(Path::isAbsolute);
    }

    /**
     * Reads a file. It accepts settings of any name, because applications add their own.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Profiles read(Path file) throws IOException {
        Optional<String> defaultName = Optional.empty();
        SortedMap<String, SortedMap<String, String>> byName = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : tree(file).properties()) {
            JsonNode value = entry.getValue();
            switch (entry.getKey()) {
                case DEFAULT -> defaultName = Optional.of(text(file + ": " + DEFAULT, value));
                case PROFILES -> {
                    if (!value.isObject() || !value.valueStream().allMatch(JsonNode::isObject)) {
                        throw new IllegalArgumentException(file + ": write each profile as a section [profiles.NAME]");
                    }
                    value.forEachEntry((name, section) -> byName.put(name, settings(describe(name, file), section)));
                }
                default ->
                    throw new IllegalArgumentException(file + ": unknown key \"" + Nearest.shortened(entry.getKey())
                            + "\"; the file has the key default, and sections [profiles.NAME]");
            }
        }
        return new Profiles(defaultName, byName);
    }

    private static JsonNode tree(Path file) throws IOException {
        try {
            return new TomlMapper().readTree(TextFile.read(file, MAX_BYTES));
        } catch (JacksonException e) {
            throw new IllegalArgumentException(file + " is not valid TOML: " + Syntax.problem(e));
        }
    }

    private static SortedMap<String, String> settings(String profile, JsonNode section) {
        SortedMap<String, String> settings = new TreeMap<>();
        section.forEachEntry((key, value) -> {
            if (key.equals(TrustedNetwork.SETTING)) {
                if (!value.isBoolean()) {
                    throw new IllegalArgumentException(profile + ": " + key + " must be true or false, without quotes");
                }
                settings.put(key, value.asString());
                return;
            }
            List<JsonNode> items = key.equals("rpc") && value.isArray() && !value.isEmpty()
                    ? value.valueStream().toList()
                    : List.of(value);
            String origin = profile + ": " + Nearest.shortened(key);
            settings.put(key, items.stream().map(item -> text(origin, item)).collect(Collectors.joining(",")));
        });
        return settings;
    }

    private static String text(String origin, JsonNode value) {
        if (!value.isString() || !isValid(value.asString())) {
            throw new IllegalArgumentException(origin + " must be one line of text in quotes, and not empty");
        }
        return value.asString();
    }

    /** Whether a text can be the value of a setting. */
    public static boolean isValid(String value) {
        return !value.isBlank() && value.chars().noneMatch(Character::isISOControl);
    }

    /** A profile's name in messages. */
    public static String describe(String name, Path file) {
        return "profile \"" + Nearest.shortened(name) + "\" in " + file;
    }
}
