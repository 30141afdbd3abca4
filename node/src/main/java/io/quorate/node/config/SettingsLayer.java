package io.quorate.node.config;

import io.quorate.api.text.Nearest;
import io.quorate.api.text.Syntax;
import io.quorate.crypto.file.TextFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.memory.MachineMemory;
import io.quorate.node.memory.MemoryBudget;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * The settings from one source, as text.
 *
 * @param entries by setting name
 * @param problems errors found while reading the source
 */
record SettingsLayer(Map<String, Entry> entries, List<String> problems) {
    /** The origin of a built-in default. */
    static final String DEFAULT = "default";

    static final int MAX_BYTES = 1024 * 1024;
    private static final String PREFIX = "QUORATE_";

    /** The variables of client commands, which a shell may hold when it starts a node. */
    private static final String CLIENT_PREFIX = "QUORATE_CLIENT_";

    /** Environment variables with our prefix that are not settings. */
    private static final Set<String> RESERVED =
            Set.of("QUORATE_PASSPHRASE", "QUORATE_RPC_TOKEN", "QUORATE_PROFILE", "QUORATE_JAVA_OPTS", "QUORATE_CONFIG");

    /** What Kubernetes sets in every pod for a Service whose name begins with quorate. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("\\w+_(PORT=(tcp|udp|sctp)://|(SERVICE_(HOST|PORT)|PORT_\\d+_(TCP|UDP|SCTP))\\w*=).*");

    /** A value as text, and its origin as named in error messages. */
    record Entry(String text, String origin) {}

    /** The built-in defaults. */
    static SettingsLayer defaults() {
        Map<String, Entry> entries = new TreeMap<>();
        for (Setting<?> setting : Setting.all()) {
            setting.byDefault().ifPresent(text -> entries.put(setting.name(), new Entry(text, DEFAULT)));
        }
        entries.put(
                Setting.MEMORY.name(),
                new Entry(MemoryBudget.byDefault(MachineMemory.read(), 1).toString(), DEFAULT));
        return new SettingsLayer(entries, List.of());
    }

    /**
     * The settings in a TOML file: plain keys, no sections.
     *
     * @param namedBy the option or variable that named the file
     */
    static SettingsLayer toml(Path file, String namedBy) {
        Map<String, Entry> entries = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        tomlTree(file, namedBy).properties().forEach(property -> {
            String key = property.getKey();
            JsonNode value = property.getValue();
            if (Setting.byName(key).isEmpty()) {
                problems.add(file + ": unknown key \"" + Nearest.shortened(key) + "\"; "
                        + Nearest.hint(key, Setting.names()));
            } else if (value.isObject()) {
                problems.add(file + ": " + key + " is a section, not a value");
            } else if (value.isArray()
                    && Setting.byName(key).filter(Setting::isList).isEmpty()) {
                problems.add(file + ": " + key + " takes one value, not a list");
            } else if (value.valueStream().anyMatch(JsonNode::isContainer)) {
                problems.add(file + ": " + key + " is a list of values, which cannot hold lists or sections");
            } else if (value.isArray()) {
                StringJoiner items = new StringJoiner(",");
                value.forEach(item -> items.add(item.asString()));
                entries.put(key, new Entry(items.toString(), file + ": " + key));
            } else {
                entries.put(key, new Entry(value.asString(), file + ": " + key));
            }
        });
        return new SettingsLayer(entries, problems);
    }

    /** The same settings with each path {@linkplain UserPath resolved}. Relative ones begin at this directory. */
    SettingsLayer withPaths(Path directory, Map<String, String> environment) {
        Map<String, Entry> resolved = new TreeMap<>();
        List<String> all = new ArrayList<>(problems);
        UnaryOperator<String> path = text -> {
            Path meant = UserPath.of(text, directory, environment);
            // A path loses its last slash, and dev/ must not become the name of a built-in chain.
            return text.isBlank() || meant.equals(Path.of(text)) ? text : meant.toString();
        };
        entries.forEach((name, entry) -> {
            try {
                resolved.put(name, new Entry(mapPaths(name, entry.text(), path), entry.origin()));
            } catch (OperatorException e) {
                all.add(entry.origin() + ": " + e.getMessage());
            }
        });
        return new SettingsLayer(resolved, all);
    }

    private static String mapPaths(String name, String text, UnaryOperator<String> path) {
        if (name.equals(Setting.MODULE.name())) {
            return String.join(
                    ",",
                    SettingTypes.LIST.reader().apply(text).stream().map(path).toList());
        }
        boolean isPath = Setting.byName(name).filter(Setting::isPath).isPresent();
        return isPath || (name.equals(Setting.CHAIN.name()) && Chains.isFile(text)) ? path.apply(text) : text;
    }

    private static JsonNode tomlTree(Path file, String namedBy) {
        try {
            return new TomlMapper().readTree(TextFile.read(file, MAX_BYTES));
        } catch (NoSuchFileException e) {
            throw OperatorException.failure("there is no configuration file " + file + ": check " + namedBy);
        } catch (JacksonException e) {
            throw OperatorException.usage("configuration file " + file + " is not valid TOML: " + Syntax.problem(e));
        } catch (IOException e) {
            throw OperatorException.failure("cannot read configuration file " + file + ": " + FileErrors.reason(e));
        }
    }

    /** The settings in environment variables. An empty variable counts as unset, since Compose files produce them. */
    static SettingsLayer environment(Map<String, String> environment) {
        Map<String, Entry> entries = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        List<String> variables =
                Setting.all().stream().<String>map(Setting::variable).toList();
        new TreeMap<>(environment).forEach((variable, text) -> {
            if (!variable.startsWith(PREFIX)
                    || text.isEmpty()
                    || RESERVED.contains(variable)
                    || variable.startsWith(CLIENT_PREFIX)
                    || SERVICE_LINK.matcher(variable + "=" + text).matches()) {
                return;
            }
            int index = variables.indexOf(variable);
            if (index < 0) {
                problems.add("environment variable " + variable + " is unknown; " + Nearest.hint(variable, variables));
            } else {
                entries.put(Setting.all().get(index).name(), new Entry(text, variable));
            }
        });
        return new SettingsLayer(entries, problems);
    }

    /** The settings in command-line options, by setting name. */
    static SettingsLayer options(Map<String, String> options) {
        Map<String, Entry> entries = new TreeMap<>();
        options.forEach((name, text) -> entries.put(
                name, new Entry(text, name.equals(Setting.DEVELOPMENT_KEY.name()) ? "--" + text : "--" + name)));
        return new SettingsLayer(entries, List.of());
    }
}
