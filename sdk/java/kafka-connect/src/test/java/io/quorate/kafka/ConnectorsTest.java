package io.quorate.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What needs neither a chain nor a worker. KafkaConnectTest has the rest. */
class ConnectorsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 2);

    @AutoClose
    private final ServerSocket silentNode = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    private final Map<String, String> settings = new HashMap<>(Map.of(
            "quorate.urls", "http://127.0.0.1:" + silentNode.getLocalPort(),
            "quorate.genesis", "dev",
            "quorate.logs", "@a,@b,@c",
            "quorate.topics", "x,y,z",
            "exactly.once.support", "required",
            "key.converter", "ByteArrayConverter",
            "value.converter", "ByteArrayConverter",
            "header.converter", "ByteArrayConverter"));

    ConnectorsTest() throws IOException {}

    private static SinkRecord record(long offset, Object key, Object value) {
        return new SinkRecord(ORDERS.topic(), ORDERS.partition(), null, key, null, value, offset);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorate.logs       | @a,@a,@b         | only once
            quorate.logs       | a,b,c            | MEMBER/NAME
            quorate.topics     | x,y              | one for each
            quorate.topics     | x y              | characters
            quorate.genesis    | lokal4           | local4
            quorate.token.file | /no/such/file    | the token file
            quorate.tokenfile  | x                | is unknown
            value.converter    | StringConverter  | ByteArrayConverter
            header.converter   | ''               | ByteArrayConverter
            exactly.once.support | ''             | may repeat entries
            """)
    void validationBlamesTheWrongSetting(String key, String value, String message) {
        settings.put(key, value);
        assertThat(new QuorateSourceConnector().validate(settings).configValues())
                .filteredOn(result -> !result.errorMessages().isEmpty())
                .singleElement()
                .satisfies(result -> assertThat(result.name()).isEqualTo(key))
                .satisfies(
                        result -> assertThat(result.errorMessages().toString()).contains(message));
    }

    @Test
    void eachLogHasOneTaskAndKeepsItsTopic() {
        QuorateSourceConnector source = new QuorateSourceConnector();
        source.start(settings);
        assertThat(source.taskConfigs(2))
                .map(task -> task.get("quorate.logs") + " " + task.get("quorate.topics"))
                .containsExactly("@a,@c x,z", "@b y");
        assertThat(source.taskConfigs(9)).hasSize(3);
    }

    @Test
    void onlyAPositionInOneOfItsLogsIsAnOffset() {
        QuorateSourceConnector source = new QuorateSourceConnector();
        assertThat(source.alterOffsets(settings, Map.of(Map.of("log", "@a"), Map.of("position", "7"))))
                .isTrue();
        assertThatThrownBy(() -> source.alterOffsets(settings, Map.of(Map.of("log", "@d"), Map.of("position", "7"))))
                .hasMessageContaining("@a, @b, @c");
        assertThatThrownBy(() -> source.alterOffsets(settings, Map.of(Map.of("log", "@a"), Map.of("position", 7))))
                .hasMessageContaining("INDEX:HASH");
    }

    @Test
    void theNamesOfProducersNeverChange() {
        assertThat(PartitionProducer.name("alice/log", "in", ORDERS)).isEqualTo("in.orders.2");
        assertThat(PartitionProducer.name("alice/+log", "in", ORDERS))
                .isEqualTo("f8427552-6bb0-30e9-b45f-251648a89292.2");
        assertThat(PartitionProducer.name("alice/log", "my sink", ORDERS))
                .isEqualTo("b0909e04-6600-34d7-b375-a2f921ba9e7a.2");
    }

    @Test
    void aRecordThatNoEntryCanHoldSaysWhy() {
        assertThatThrownBy(() -> RecordMapping.toEntry(record(0, null, Map.of())))
                .hasMessageContaining("value.converter");
        assertThatThrownBy(() -> RecordMapping.toEntry(record(0, new byte[1_025], "")))
                .hasMessageContaining("1025 bytes in its key");
        SinkRecord crowded = record(0, null, "");
        LongStream.range(0, 64).forEach(_ -> crowded.headers().addString("a", "b"));
        assertThatThrownBy(() -> RecordMapping.toEntry(crowded)).hasMessageContaining("64 headers");
    }

    @Test
    void duringAnOutageTheSinkCommitsNothingAndPausesTheConsumer() {
        List<String> calls = new ArrayList<>();
        QuorateSinkTask task = new QuorateSinkTask();
        task.initialize((SinkTaskContext) Proxy.newProxyInstance(
                Thread.currentThread().getContextClassLoader(),
                new Class<?>[] {SinkTaskContext.class},
                (_, method, _) -> {
                    calls.add(method.getName());
                    return Set.of(ORDERS);
                }));
        settings.put("quorate.log", "@a");
        task.start(settings);
        try {
            task.put(List.of(record(5, null, "")));
            assertThat(calls).doesNotContain("pause");
            task.put(LongStream.range(6, 406)
                    .mapToObj(offset -> record(offset, null, new byte[50_000]))
                    .toList());
            assertThat(calls).contains("pause");
            assertThat(task.preCommit(Map.of(ORDERS, new OffsetAndMetadata(406))))
                    .isEqualTo(Map.of(ORDERS, new OffsetAndMetadata(5)));
            task.close(List.of(ORDERS));
            task.put(List.of());
            assertThat(calls).contains("resume");
        } finally {
            task.stop();
        }
    }
}
