package io.quorate.kafka;

import io.quorate.sdk.Log;
import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;

/** Collects what is wrong with the settings of a connector, by their keys. */
final class Validation {
    /** Somebody waits for the answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ConfigDef definition;
    private final Map<String, String> given;
    private final Map<String, ConfigValue> results;

    /** @param lossyConverter the simple name of a converter that would change the bytes in this direction */
    Validation(ConfigDef definition, Map<String, String> given, String lossyConverter) {
        this.definition = definition;
        this.given = given;
        this.results = new TreeMap<>(definition.validateAll(given));
        for (String key : given.keySet()) {
            if (key.startsWith("quorate.") && !definition.names().contains(key)) {
                refuse(
                        key,
                        key + " is unknown: the settings are "
                                + String.join(", ", definition.configKeys().keySet()));
            }
        }
        // A connector cannot see the worker's converters, and the default one for headers turns "007" into 7.
        for (String key : List.of("key.converter", "value.converter", "header.converter")) {
            String converter = Objects.requireNonNullElse(given.get(key), "").strip();
            if (converter.isEmpty() || converter.endsWith(lossyConverter)) {
                refuse(
                        key,
                        "set " + key
                                + " to org.apache.kafka.connect.converters.ByteArrayConverter, which keeps the bytes as they are");
            }
        }
    }

    /** For a setting of Connect whose default would give a wrong result. An operator who wants that must say so. */
    Validation requiring(String key, String safeValue, String otherwise) {
        if (Objects.requireNonNullElse(given.get(key), "").isBlank()) {
            refuse(key, "set " + key + " to " + safeValue + ", because otherwise " + otherwise);
        }
        return this;
    }

    void refuse(String key, String message) {
        results.computeIfAbsent(key, ConfigValue::new).addErrorMessage(message);
    }

    boolean isClean() {
        return results.values().stream().allMatch(value -> value.errorMessages().isEmpty());
    }

    /** Unless something is wrong already, tries the client's settings on the logs that a key names. */
    Config withLogs(String key, Function<ConnectorSettings, List<String>> names) {
        if (isClean()) {
            ConnectorSettings settings = new ConnectorSettings(definition, given);
            try (Quorate quorate = settings.connect(TIMEOUT)) {
                names.apply(settings).stream().map(quorate::log).toList().forEach(Validation::requireLog);
            } catch (ConnectorSettings.Refused e) {
                refuse(e.key, String.valueOf(e.getMessage()));
            } catch (IllegalArgumentException e) {
                refuse(key, String.valueOf(e.getMessage()));
            } catch (QuorateException e) {
                refuse(
                        switch (e.reason()) {
                            case DENIED ->
                                given.containsKey(ConnectorSettings.TOKEN_FILE)
                                        ? ConnectorSettings.TOKEN_FILE
                                        : ConnectorSettings.TOKEN;
                            case WRONG_CHAIN -> ConnectorSettings.GENESIS;
                            case REJECTED -> key;
                            default -> ConnectorSettings.URLS;
                        },
                        String.valueOf(e.getMessage()).replace("caFile", ConnectorSettings.CA_FILE));
            }
        }
        return new Config(List.copyOf(results.values()));
    }

    private static void requireLog(Log log) {
        // A node refuses a shared log that does not exist.
        if (!log.details().exists() && !log.name().startsWith("@")) {
            throw new IllegalArgumentException(
                    "there is no log " + log.name() + ": correct the name, or create the log with quorate log share");
        }
    }
}
