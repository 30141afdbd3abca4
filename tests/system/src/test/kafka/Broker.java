import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Scanner;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs a broker from a file of settings, and one command for each line of its input, until that ends. An answer ends with a line that has only
 * a full stop. A record is {@code PARTITION|KEY|VALUE|NAME=VALUE|...}, where {@code null} stands for itself.
 */
final class Broker {
    private final String address;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;

    private Broker(String address) {
        this.address = address;
        admin = Admin.create(Map.of("bootstrap.servers", address));
        // The markers of transactions leave gaps in the offsets.
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", address, "transactional.id", "tests"),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
    }

    public static void main(String[] arguments) {
        try {
            Properties settings = Utils.loadProps(arguments[0]);
            String cluster = "--cluster-id=" + Uuid.randomUuid();
            StorageTool.execute(new String[] {"format", cluster, "--config", arguments[0]}, System.err);
            new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM).startup();
            Broker broker = new Broker(settings.getProperty("advertised.listeners").split("//")[1]);
            for (Scanner input = new Scanner(System.in, UTF_8); input.hasNextLine(); System.out.println(".")) {
                broker.run(List.of(input.nextLine().split("\t")));
            }
        } catch (Exception e) {
            e.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private void run(List<String> words) throws Exception {
        String topic = words.get(1);
        switch (words.getFirst()) {
            case "create" ->
                admin.createTopics(List.of(new NewTopic(topic, Integer.parseInt(words.get(2)), (short) 1)))
                        .all()
                        .get();
            case "delete" -> admin.deleteTopics(List.of(topic)).all().get();
            case "send" -> send(topic, words.subList(2, words.size()));
            case "fill" -> send(topic, Collections.nCopies(Integer.parseInt(words.get(2)), words.get(3)));
            case "read" -> read(topic);
            case "end" -> {
                TopicPartition first = new TopicPartition(topic, 0);
                System.out.println(admin.listOffsets(
                                Map.of(first, OffsetSpec.latest()), new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                        .partitionResult(first)
                        .get()
                        .offset());
            }
            default -> throw new IllegalArgumentException("there is no command " + words.getFirst());
        }
    }

    private void send(String topic, List<String> records) {
        producer.beginTransaction();
        for (String text : records) {
            String[] parts = text.split("\\|", -1);
            var record = new ProducerRecord<>(topic, Integer.valueOf(parts[0]), orNull(parts[1]), orNull(parts[2]));
            for (int at = 3; at < parts.length; at++) {
                String[] header = parts[at].split("=", 2);
                record.headers().add(header[0], orNull(header[1]) == null ? null : header[1].getBytes(UTF_8));
            }
            producer.send(record);
        }
        producer.commitTransaction();
    }

    private static String orNull(String text) {
        return text.equals("null") ? null : text;
    }

    private void read(String topic) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "isolation.level", "read_committed", "fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                for (var record : consumer.poll(Duration.ofMillis(50))) {
                    StringBuilder line = new StringBuilder(record.partition() + "|" + record.key() + "|" + record.value());
                    record.headers()
                            .forEach(header -> line.append('|' + header.key() + '=')
                                    .append(header.value() == null ? null : new String(header.value(), UTF_8)));
                    System.out.println(line);
                }
            }
        }
    }
}
