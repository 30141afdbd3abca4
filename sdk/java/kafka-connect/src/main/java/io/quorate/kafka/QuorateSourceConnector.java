package io.quorate.kafka;

import io.quorate.apps.log.client.LogPosition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;

/** Writes the proven entries of logs to topics, and stops at a gap or a changed history. */
public final class QuorateSourceConnector extends SourceConnector {
    static final String LOGS = "quorate.logs";
    static final String TOPICS = "quorate.topics";
    static final String ORDER = "quorate.order";

    /** The only field of a source partition, and that of an offset. */
    static final String LOG = "log";

    static final String POSITION = "position";

    private Map<String, String> settings = Map.of();

    /** Connect creates connectors by reflection. */
    public QuorateSourceConnector() {}

    static ConfigDef definition() {
        return ConnectorSettings.definition()
                .define(LOGS, ConfigDef.Type.LIST, Importance.HIGH, "The full names of the logs.")
                .define(TOPICS, ConfigDef.Type.LIST, Importance.HIGH, "One topic for all logs, or one for each.")
                .define(
                        ORDER,
                        ConfigDef.Type.STRING,
                        "log",
                        ConfigDef.ValidString.in("log", "key"),
                        Importance.MEDIUM,
                        "With log, all entries go to partition 0. With key, those that have a key go to its partition.");
    }

    @Override
    public ConfigDef config() {
        return definition();
    }

    @Override
    public Config validate(Map<String, String> values) {
        Validation validation = new Validation(definition(), values, "StringConverter")
                .requiring("exactly.once.support", "required", "a crash may repeat entries");
        if (validation.isClean()) {
            ConnectorSettings all = new ConnectorSettings(definition(), values);
            List<String> logs = all.getList(LOGS);
            List<String> topics = all.getList(TOPICS);
            if (logs.isEmpty() || new TreeSet<>(logs).size() < logs.size()) {
                validation.refuse(LOGS, "name at least one log, and each only once");
            }
            if (topics.size() != 1 && topics.size() != logs.size()) {
                validation.refuse(TOPICS, "name one topic for all logs, or one for each");
            }
            if (!topics.stream().allMatch(topic -> topic.matches("[A-Za-z0-9._-]{1,249}"))) {
                validation.refuse(TOPICS, "the name of a topic has 1 to 249 of the characters A-Z a-z 0-9 . _ -");
            }
        }
        return validation.withLogs(LOGS, all -> all.getList(LOGS));
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> values) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    @Override
    public boolean alterOffsets(Map<String, String> values, Map<Map<String, ?>, Map<String, ?>> offsets) {
        List<String> logs = new ConnectorSettings(definition(), values).getList(LOGS);
        offsets.forEach((partition, offset) -> {
            // Any offset can be removed, such as that of a log which the connector no longer has.
            if (offset != null) {
                if (logs.stream().noneMatch(log -> Map.of(LOG, log).equals(partition))) {
                    throw new ConnectException("a partition is {\"log\": NAME}, with one of the names " + logs);
                }
                var _ = positionIn(offset);
            }
        });
        return true;
    }

    static LogPosition positionIn(Map<String, ?> offset) {
        String form = "an offset is {\"position\": TEXT}, where the text is CHAIN:INDEX:HASH, INDEX:HASH or INDEX";
        if (!offset.keySet().equals(Set.of(POSITION)) || !(offset.get(POSITION) instanceof String text)) {
            throw new ConnectException(form);
        }
        try {
            return LogPosition.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ConnectException(form, e);
        }
    }

    @Override
    public void start(Map<String, String> values) {
        settings = new TreeMap<>(values);
    }

    /** Each log has one task, and each task gets a topic for each of its logs. */
    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        ConnectorSettings all = new ConnectorSettings(definition(), settings);
        int logs = all.getList(LOGS).size();
        int tasks = Math.min(maxTasks, logs);
        return IntStream.range(0, tasks)
                .<Map<String, String>>mapToObj(task -> {
                    Map<String, String> own = new TreeMap<>(settings);
                    for (String key : List.of(LOGS, TOPICS)) {
                        List<String> names = all.getList(key);
                        own.put(
                                key,
                                IntStream.iterate(task, at -> at < logs, at -> at + tasks)
                                        .mapToObj(at -> names.get(at % names.size()))
                                        .collect(Collectors.joining(",")));
                    }
                    return own;
                })
                .toList();
    }

    @Override
    public Class<? extends Task> taskClass() {
        return QuorateSourceTask.class;
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return ConnectorSettings.VERSION;
    }
}
