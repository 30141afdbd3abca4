package io.quorate.node.config;

import io.quorate.api.text.Nearest;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The effective settings: for each setting, the value from the highest layer that has one. Immutable. */
public final class Settings {
    /** Names the TOML file if no option does. */
    public static final String CONFIG_VARIABLE = "QUORATE_CONFIG";

    private final Map<String, Resolved<?>> values;
    private final SettingOrigins origins;
    private final Optional<Path> file;

    private Settings(Map<String, Resolved<?>> values, SettingOrigins origins, Optional<Path> file) {
        this.file = file;
        this.values = values;
        this.origins = origins;
    }

    private record Resolved<T>(Setting<T> setting, T value, String origin) {
        static <T> Resolved<T> of(Setting<T> setting, SettingsLayer.Entry entry) {
            return new Resolved<>(setting, setting.type().reader().apply(entry.text()), entry.origin());
        }

        String toToml() {
            return setting.name() + " = " + setting.type().writer().apply(value);
        }
    }

    /**
     * Merges the layers.
     *
     * @param config the TOML file; if empty, {@code QUORATE_CONFIG} may name one
     * @param environment all environment variables
     * @param options command-line values by setting name
     * @throws OperatorException with all errors
     */
    public static Settings of(Optional<Path> config, Map<String, String> environment, Map<String, String> options) {
        Problems problems = new Problems();
        Settings settings = read(config, environment, options, problems);
        problems.requireNone();
        return settings;
    }

    /**
     * Like {@link #of}, but adds the errors to {@code problems}. A setting whose value is wrong keeps its default.
     *
     * @throws OperatorException if the file cannot be read or parsed
     */
    public static Settings read(
            Optional<Path> config, Map<String, String> environment, Map<String, String> options, Problems problems) {
        return merge(layers(config, environment, options), file(config, environment), problems);
    }

    /** The settings of a node whose operator has given none. */
    public static Settings defaults() {
        return of(Optional.empty(), Map.of(), Map.of());
    }

    /** The TOML file that was read, if any. */
    public Optional<Path> file() {
        return file;
    }

    private static Optional<Path> file(Optional<Path> config, Map<String, String> environment) {
        return config.or(() -> Optional.ofNullable(environment.get(CONFIG_VARIABLE))
                .filter(text -> !text.isEmpty())
                .map(text -> UserPath.of(text, Path.of(""), environment)));
    }

    private static List<SettingsLayer> layers(
            Optional<Path> config, Map<String, String> environment, Map<String, String> options) {
        Optional<Path> file = file(config, environment);
        List<SettingsLayer> layers = new ArrayList<>();
        layers.add(SettingsLayer.defaults());
        file.ifPresent(path -> layers.add(SettingsLayer.toml(path, config.isPresent() ? "--config" : CONFIG_VARIABLE)
                .withPaths(path.resolveSibling(""), environment)));
        layers.add(SettingsLayer.environment(environment).withPaths(Path.of(""), environment));
        layers.add(SettingsLayer.options(options).withPaths(Path.of(""), environment));
        return layers;
    }

    private static Settings merge(List<SettingsLayer> layers, Optional<Path> file, Problems problems) {
        Map<String, SettingsLayer.Entry> entries = new TreeMap<>();
        for (SettingsLayer settingsLayer : layers) {
            settingsLayer.problems().forEach(problems::add);
            chooseBasePath(settingsLayer, entries, problems);
            entries.putAll(settingsLayer.entries());
        }
        Map<String, Resolved<?>> values = new TreeMap<>();
        for (Setting<?> setting : Setting.all()) {
            Optional.ofNullable(entries.get(setting.name())).ifPresent(entry -> {
                try {
                    values.put(setting.name(), Resolved.of(setting, entry));
                } catch (IllegalArgumentException e) {
                    problems.add(entry.origin() + ": \"" + Nearest.shortened(entry.text()) + "\" " + e.getMessage());
                    Optional.ofNullable(layers.getFirst().entries().get(setting.name()))
                            .ifPresent(byDefault -> values.put(setting.name(), Resolved.of(setting, byDefault)));
                }
            });
        }
        return new Settings(values, new SettingOrigins(layers), file);
    }

    /**
     * {@code base-path} and {@code tmp} exclude each other: in one layer that is an error, otherwise the higher layer
     * wins.
     */
    private static void chooseBasePath(
            SettingsLayer settingsLayer, Map<String, SettingsLayer.Entry> below, Problems problems) {
        Optional<SettingsLayer.Entry> path =
                Optional.ofNullable(settingsLayer.entries().get(Setting.BASE_PATH.name()));
        Optional<SettingsLayer.Entry> tmp = Optional.ofNullable(
                        settingsLayer.entries().get(Setting.TMP.name()))
                .filter(entry -> entry.text().equals("true") || entry.text().equals("1"));
        if (path.isPresent() && tmp.isPresent()) {
            problems.add(path.get().origin() + " and " + tmp.get().origin() + " are mutually exclusive: use only one");
        } else if (path.isPresent()) {
            below.put(
                    Setting.TMP.name(),
                    new SettingsLayer.Entry("false", path.get().origin()));
        } else if (tmp.isPresent()) {
            below.remove(Setting.BASE_PATH.name());
        }
    }

    /** The value of a setting; empty if it is not set and has no default. */
    public <T> Optional<T> find(Setting<T> setting) {
        Resolved<?> resolved = values.get(setting.name());
        if (resolved == null) {
            return Optional.empty();
        }
        @SuppressWarnings("unchecked") // Resolved.of stored the value for this setting, so the type is right
        Resolved<T> typed = (Resolved<T>) resolved;
        return Optional.of(typed.value());
    }

    /** The value of a setting that has a default. */
    public <T> T get(Setting<T> setting) {
        return find(setting).orElseThrow(() -> new IllegalStateException(setting.name() + " has no default"));
    }

    /** Where the value comes from: {@code default}, a file's key, an environment variable or an option. */
    public String origin(Setting<?> setting) {
        return Optional.ofNullable(values.get(setting.name()))
                .<String>map(Resolved::origin)
                .orElse("not set");
    }

    boolean isGiven(Setting<?> setting) {
        return !origin(setting).equals(SettingsLayer.DEFAULT)
                && !origin(setting).equals("not set");
    }

    /**
     * The end of an error message, which says where the settings that it is about came from, such as {@code " (port
     * comes from QUORATE_PORT)"}. Empty if the message is about no setting, or says so itself.
     */
    public String originsOf(String message) {
        return origins.explain(message);
    }

    /** The files that the settings name for the node to read, except that of the passphrase. */
    public List<Path> files() {
        List<Path> files = new ArrayList<>();
        find(Setting.CHAIN).filter(Chains::isFile).map(Path::of).ifPresent(files::add);
        get(Setting.MODULE).stream().map(Path::of).forEach(files::add);
        for (Resolved<?> resolved : values.values()) {
            boolean isOther = !resolved.setting().equals(Setting.BASE_PATH)
                    && !resolved.setting().equals(Setting.ACCESS_LOG)
                    && !resolved.setting().equals(Setting.PASSPHRASE_FILE);
            if (isOther && resolved.value() instanceof Path file) {
                files.add(file);
            }
        }
        return files;
    }

    /** All settings as a TOML file, each with a comment that says where its value comes from. */
    public String toToml() {
        StringBuilder out = new StringBuilder();
        for (Setting<?> setting : Setting.all()) {
            Optional<Resolved<?>> resolved = Optional.ofNullable(values.get(setting.name()));
            String line = resolved.<String>map(Resolved::toToml).orElse("# " + setting.name() + " =");
            out.append(String.format(Locale.ROOT, "%-40s # %s%n", line, origin(setting)));
        }
        return out.toString();
    }
}
