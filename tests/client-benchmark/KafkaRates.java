import io.quorate.sdk.Event;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.Quorate;
import io.quorate.system.support.KafkaCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Measures the connectors and the Java client in turns, and prints a Markdown table. README.md describes its arguments. */
record KafkaRates(Quorate quorate, KafkaCluster kafka, int worker, String common) {
    private static final int PARTITIONS = 4;
    private static final int WARM_UPS = 2;
    private static final int ROUNDS = 5;

    public static void main(String[] arguments) throws Exception {
        List<String> options = List.of("-Xmx1g", "-XX:+UseSerialGC");
        try (Quorate quorate = Quorate.builder().urls(arguments[5]).genesis(Path.of(arguments[4])).build();
                KafkaCluster kafka = new KafkaCluster(
                        Path.of(arguments[0]), Path.of(arguments[1]), arguments[2], Path.of(arguments[3]), KafkaRates::freePort, options)) {
            kafka.ask("create", "ready", "1");
            int worker = kafka.startWorker();
            kafka.awaitWorker(worker);
            String common = """
                    "key.converter": "%1$s", "value.converter": "%1$s", "header.converter": "%1$s",
                    "quorate.genesis": "%2$s", "quorate.urls": "%3$s"
                    """.formatted(KafkaCluster.BYTES, arguments[4], arguments[5]);
            KafkaRates rates = new KafkaRates(quorate, kafka, worker, common);
            System.out.println("| entries | direction | client | connector | ratio of each round |\n|---|---|--:|--:|---|");
            for (int at = 6; at < arguments.length; at += 2) {
                rates.compare(Integer.parseInt(arguments[at]), Integer.parseInt(arguments[at + 1]) / PARTITIONS * PARTITIONS);
            }
        }
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void compare(int size, int count) throws InterruptedException {
        String data = "x".repeat(size);
        String topic = "in-" + size;
        kafka.ask("create", topic, String.valueOf(PARTITIONS));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            kafka.ask("fill", topic, String.valueOf(count / PARTITIONS), partition + "|null|" + data);
        }
        // The client appends what the sink does, which adds this header.
        Event event = Event.of(data).header("kafka", String.valueOf(System.currentTimeMillis()));
        Map<String, List<double[]>> rounds = new LinkedHashMap<>();
        for (int round = 0; round < WARM_UPS + ROUNDS; round++) {
            String name = size + "-" + round;
            double[] in = {append(name, event, count), sink(name, topic, count)};
            double[] out = {follow(name, count), source(name, count)};
            System.err.printf(Locale.ROOT, "%s: append %.0f, sink %.0f, follow %.0f, source %.0f%n", name, in[0], in[1], out[0], out[1]);
            if (round >= WARM_UPS) {
                rounds.computeIfAbsent("sink", _ -> new ArrayList<>()).add(in);
                rounds.computeIfAbsent("source", _ -> new ArrayList<>()).add(out);
            }
        }
        rounds.forEach((direction, pairs) -> System.out.printf(
                Locale.ROOT, "| %,d bytes | %s | %,.0f | %,.0f | %s |%n", size, direction, median(pairs, 0), median(pairs, 1),
                pairs.stream().map(pair -> String.format(Locale.ROOT, "%.2f", pair[1] / pair[0])).collect(Collectors.joining(", "))));
    }

    private static double median(List<double[]> pairs, int side) {
        return pairs.stream().mapToDouble(pair -> pair[side]).sorted().toArray()[pairs.size() / 2];
    }

    /** From the first progress on, so that the start of a task does not count. */
    private static double rate(long goal, LongSupplier progress) throws InterruptedException {
        long first = 0;
        long began = 0;
        long deadline = System.nanoTime() + Duration.ofMinutes(10).toNanos();
        for (long now = progress.getAsLong(); now < goal; now = progress.getAsLong()) {
            if (first == 0) {
                first = now;
                began = System.nanoTime();
            }
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("only " + now + " of " + goal + " entries have arrived");
            }
            Thread.sleep(20);
        }
        return first == 0 ? Double.NaN : (goal - first) * 1e9 / (System.nanoTime() - began);
    }

    private double append(String name, Event event, int count) throws InterruptedException {
        Log log = quorate.log("alice/client-" + name);
        Thread.startVirtualThread(() -> IntStream.range(0, count).forEach(_ -> log.append(event)));
        double rate = rate(count, () -> log.details().newest());
        quorate.flush();
        return rate;
    }

    private double sink(String name, String topic, int count) throws InterruptedException {
        Log log = quorate.log("alice/sink-" + name);
        log.append("creates the log").join();
        String own = """
                "topics": "%s", "quorate.log": "%s", "consumer.override.isolation.level": "read_committed"
                """.formatted(topic, log.name());
        return run("Sink", name, own, count, () -> log.details().newest() - 1);
    }

    private double follow(String name, int count) {
        LogConsumer consumer = quorate.log("alice/client-" + name).follow();
        int first = consumer.poll(Duration.ofMinutes(1)).size();
        long began = System.nanoTime();
        while (consumer.position().index() < count) {
            consumer.poll(Duration.ofMinutes(1)).forEach(entry -> entry.data());
        }
        return (count - first) * 1e9 / (System.nanoTime() - began);
    }

    /** The end of the topic also counts one marker for each transaction, which has a whole page. */
    private double source(String name, int count) throws InterruptedException {
        String topic = "out-" + name;
        kafka.ask("create", topic, "1");
        String own = """
                "quorate.topics": "%s", "quorate.logs": "alice/client-%s", "exactly.once.support": "required", "producer.override.batch.size": "262144"
                """.formatted(topic, name);
        return run("Source", name, own, count, () -> Long.parseLong(kafka.ask("end", topic).getFirst()));
    }

    private double run(String direction, String name, String own, int count, LongSupplier progress) throws InterruptedException {
        String path = "/connectors/" + direction + name;
        String answer = kafka.rest(worker, "PUT", path + "/config",
                "{\"connector.class\": \"io.quorate.kafka.Quorate%sConnector\", %s, %s}".formatted(direction, own, common));
        if (answer.contains("error_code")) {
            throw new IllegalStateException(answer);
        }
        double rate = rate(count, progress);
        kafka.rest(worker, "DELETE", path, "");
        return rate;
    }
}
