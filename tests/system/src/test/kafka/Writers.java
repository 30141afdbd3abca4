import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The load on Kafka in scripts/cometbft-benchmark. Arguments: a broker's address, and WRITERS:BYTES:MILLISECONDS for each load. It prints
 * the acknowledged records a second of each. A writer is a partition of one idempotent producer.
 */
final class Writers {
    private static final int PARTITIONS = 8;

    private Writers() {}

    public static void main(String[] arguments) throws ExecutionException, InterruptedException {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", arguments[0], "acks", "all", "batch.size", 400_000, "linger.ms", 5);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]));
                Producer<byte[], byte[]> producer =
                        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            while (admin.describeCluster().nodes().get().size() < 3) {
                Thread.sleep(Duration.ofMillis(100));
            }
            // Old segments are deleted, or the fastest load would fill the disk.
            NewTopic topic = new NewTopic("load", PARTITIONS, (short) 3)
                    .configs(Map.of("segment.bytes", "67108864", "retention.bytes", "67108864", "file.delete.delay.ms", "0"));
            admin.createTopics(List.of(topic)).all().get();
            for (String load : List.of(arguments).subList(1, arguments.length)) {
                String[] parts = load.split(":");
                Duration duration = Duration.ofMillis(Long.parseLong(parts[2]));
                System.out.println(rate(producer, Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), duration));
            }
        }
    }

    private static double rate(Producer<byte[], byte[]> producer, int writers, int bytes, Duration duration) {
        SplittableRandom random = new SplittableRandom();
        AtomicReference<Exception> failure = new AtomicReference<>();
        byte[] data = new byte[bytes];
        long began = System.nanoTime();
        long sent = 0;
        while (System.nanoTime() - began < duration.toNanos()) {
            random.nextBytes(data);
            producer.send(
                    new ProducerRecord<>("load", (int) (sent % writers), null, data),
                    (_, error) -> failure.compareAndSet(null, error));
            sent++;
        }
        producer.flush();
        if (failure.get() != null) {
            throw new IllegalStateException("a record was not acknowledged", failure.get());
        }
        return sent * 1e9 / (System.nanoTime() - began);
    }
}
