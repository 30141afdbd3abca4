package io.quorate.cli.profiles;

import io.quorate.api.text.Nearest;
import io.quorate.client.Profiles;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.config.UserPath;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * The file {@code client.toml}: named profiles, of which one may be the default. Changes take effect with
 * {@link #save}.
 */
final class ProfileFile {
    static final String VARIABLE = Profiles.FILE_VARIABLE;

    /** In place of a profile's name, this selects no profile. */
    static final String NO_PROFILE = "none";

    private final Path path;
    private final Map<String, String> environment;
    private final List<ClientSetting> known;

    /** With the values as they are written, so that saving keeps relative paths. */
    private final SortedMap<String, ClientSettings> profiles = new TreeMap<>();

    private Optional<String> defaultName = Optional.empty();

    private ProfileFile(Path path, Map<String, String> environment, List<ClientSetting> known) {
        this.path = path;
        this.environment = environment;
        this.known = known;
    }

    static Optional<Path> locate(Map<String, String> environment) {
        return OperatorException.check(
                "", () -> FileErrors.explain("cannot reach " + VARIABLE, () -> Profiles.locate(environment)));
    }

    /**
     * Reads the file. One that does not exist has no profiles.
     *
     * @throws OperatorException if the file has no location, cannot be read, or has an error
     */
    static ProfileFile read(Map<String, String> environment, List<ClientSetting> known) {
        Path path = locate(environment)
                .orElseThrow(() -> OperatorException.usage("there is no file of profiles: set HOME or " + VARIABLE));
        ProfileFile file = new ProfileFile(path, environment, known);
        if (FileErrors.exists(path)) {
            file.parse();
        }
        return file;
    }

    private void parse() {
        Profiles written;
        try {
            written = Profiles.read(path);
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw OperatorException.usage("cannot read " + path + ": " + FileErrors.reason(e));
        }
        defaultName = written.defaultName();
        written.byName().forEach(this::parseProfile);
    }

    private void parseProfile(String name, Map<String, String> section) {
        ClientSettings settings = ClientSettings.NONE;
        for (Map.Entry<String, String> entry : section.entrySet()) {
            String key = entry.getKey();
            ClientSetting setting = ClientSetting.byKey(known, key)
                    .orElseThrow(() -> OperatorException.usage(describe(name) + ": unknown key \""
                            + Nearest.shortened(key) + "\"; " + Nearest.hint(key, ClientSetting.keys(known))));
            settings = settings.with(setting, entry.getValue());
        }
        put(name, settings);
    }

    Path path() {
        return path;
    }

    List<String> names() {
        return List.copyOf(profiles.keySet());
    }

    Optional<String> defaultName() {
        return defaultName;
    }

    /** A profile's name in messages. */
    String describe(String name) {
        return Profiles.describe(name, path);
    }

    /** A profile's values as they are written. */
    Optional<ClientSettings> written(String name) {
        return Optional.ofNullable(profiles.get(name));
    }

    /**
     * A profile's values, with absolute paths.
     *
     * @param origin what named the profile, for the error message
     * @throws OperatorException if there is no such profile
     */
    ClientSettings resolved(String name, String origin) {
        ClientSettings settings = written(name)
                .orElseThrow(() -> OperatorException.usage(origin + ": there is no " + describe(name) + "; "
                        + (profiles.isEmpty() ? "create it with quorate profile set" : Nearest.hint(name, names()))));
        for (Map.Entry<ClientSetting, String> entry : settings.values().entrySet()) {
            if (entry.getKey().isPath(entry.getValue())) {
                Path file = UserPath.of(entry.getValue(), path.resolveSibling(""), environment);
                settings = settings.with(entry.getKey(), file.toString());
            }
        }
        return settings;
    }

    /** @throws OperatorException if the name is not valid, or the settings name two keys */
    void put(String name, ClientSettings settings) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,39}") || name.equals(NO_PROFILE)) {
            throw OperatorException.usage(describe(name) + ": a name has 1 to 40 of A-Z a-z 0-9 _ -, begins with a"
                    + " letter or digit, and is not \"" + NO_PROFILE + "\"");
        }
        if (settings.keys().size() > 1) {
            throw OperatorException.usage(describe(name) + ": "
                    + String.join(" and ", ClientSetting.keys(settings.keys())) + " are mutually exclusive");
        }
        profiles.put(name, settings);
    }

    void remove(String name) {
        profiles.remove(name);
        setDefault(name, false);
    }

    void setDefault(String name, boolean isDefault) {
        defaultName = isDefault ? Optional.of(name) : defaultName.filter(other -> !other.equals(name));
    }

    /** Replaces the file atomically. A symbolic link to it stays one. */
    void save() {
        FileErrors.explain("cannot write " + path, () -> {
            Path target = FileErrors.exists(path) ? path.toRealPath() : path;
            PrivateFile.createDirectories(target.resolveSibling(".").normalize());
            PrivateFile.replace(target, toml().getBytes(StandardCharsets.UTF_8));
            return target;
        });
    }

    /** The library writes no section headers, so it is given one section at a time. */
    private String toml() {
        TomlMapper mapper = new TomlMapper();
        StringBuilder text = new StringBuilder("# quorate profile rewrites this file, and does not keep comments.\n");
        if (defaultName.isPresent()) {
            text.append(mapper.writeValueAsString(Map.of(Profiles.DEFAULT, defaultName.get())));
        }
        for (Map.Entry<String, ClientSettings> profile : profiles.entrySet()) {
            ObjectNode section = mapper.createObjectNode();
            profile.getValue().values().forEach((setting, value) -> {
                if (setting.equals(ClientSetting.RPC)) {
                    profile.getValue().urls().forEach(section.putArray(setting.key())::add);
                } else if (setting.kind() == ClientSetting.Kind.SWITCH) {
                    section.put(setting.key(), Boolean.parseBoolean(value));
                } else {
                    section.put(setting.key(), value);
                }
            });
            text.append("\n[" + Profiles.PROFILES + ".")
                    .append(profile.getKey())
                    .append("]\n");
            if (!section.isEmpty()) {
                text.append(mapper.writeValueAsString(section));
            }
        }
        return text.toString();
    }
}
