package io.quorate.kafka;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;

/** Appends each record of its topics to a log, once and in its partition's order. */
public final class QuorateSinkConnector extends SinkConnector {
    static final String LOG = "quorate.log";

    private Map<String, String> settings = Map.of();

    /** Connect creates connectors by reflection. */
    public QuorateSinkConnector() {}

    static ConfigDef definition() {
        return ConnectorSettings.definition()
                .define(
                        LOG,
                        ConfigDef.Type.STRING,
                        ConfigDef.Importance.HIGH,
                        "The full name of the log, which must exist.");
    }

    @Override
    public ConfigDef config() {
        return definition();
    }

    @Override
    public Config validate(Map<String, String> values) {
        return new Validation(definition(), values, "SimpleHeaderConverter")
                .requiring(
                        "consumer.override.isolation.level",
                        "read_committed",
                        "the log gets the records of aborted transactions")
                .withLogs(LOG, all -> List.of(all.getString(LOG)));
    }

    @Override
    public void start(Map<String, String> values) {
        settings = new TreeMap<>(values);
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, settings);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return QuorateSinkTask.class;
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return ConnectorSettings.VERSION;
    }
}
