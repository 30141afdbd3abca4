package io.quorate.sdk;

import io.quorate.api.settings.WrittenPath;
import io.quorate.api.text.Nearest;
import io.quorate.client.Profiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One profile of a file {@code client.toml} (profiles.md).
 *
 * @param settings as they are written
 */
record Profile(Path path, String name, Map<String, String> settings, Map<String, String> environment) {
    /** A profile in the file that the commands use. Without a name, it is the one that they use. */
    static Profile ofUser(Optional<String> name, Map<String, String> environment) {
        Path file = SettingFiles.read("the profiles of", Path.of(""), here -> Profiles.locate(environment))
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no file of profiles: set HOME or " + Profiles.FILE_VARIABLE));
        Optional<String> chosen =
                Optional.ofNullable(environment.get(Profiles.NAME_VARIABLE)).filter(text -> !text.isEmpty());
        return in(file, name.or(() -> chosen), environment);
    }

    static Profile in(Path file, Optional<String> name, Map<String, String> environment) {
        Profiles all = SettingFiles.read("the file of profiles", file, Profiles::read);
        String chosen = name.or(all::defaultName)
                .orElseThrow(() -> new IllegalArgumentException(
                        file + " has no default profile: name one, or use quorate profile set NAME --default"));
        Map<String, String> settings = all.byName().get(chosen);
        if (settings == null) {
            throw new IllegalArgumentException("there is no " + Profiles.describe(chosen, file) + "; "
                    + Nearest.hint(chosen, List.copyOf(all.byName().keySet())));
        }
        return new Profile(file.toAbsolutePath(), chosen, settings, environment);
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(settings.get(key));
    }

    List<String> urls() {
        return get("rpc").map(text -> List.of(text.split(",", -1))).orElse(List.of());
    }

    /** The file that a setting names. */
    Optional<Path> file(String key) {
        return get(key).map(text -> SettingFiles.read(
                "the " + key + " of", path, file -> WrittenPath.of(text, file.resolveSibling(""), environment)));
    }

    String description() {
        return Profiles.describe(name, path);
    }

    /** Leaves out the environment, which has secrets. */
    @Override
    public String toString() {
        return description();
    }
}
