import io.quorate.api.genesis.GenesisFormat;
import io.quorate.apps.log.client.ExportReader;
import io.quorate.client.OfflineVerifier;
import io.quorate.protocol.types.Genesis;
import io.quorate.sdk.Appended;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.Quorate;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The benchmark's driver for Java. README.md describes its arguments. */
final class Driver {
    private final int count;
    private final int size;
    private int seen;

    private Driver(int count, int size) {
        this.count = count;
        this.size = size;
    }

    public static void main(String[] arguments) throws IOException {
        Genesis genesis = GenesisFormat.read(Path.of(arguments[1]));
        Driver driver = new Driver(Integer.parseInt(arguments[4]), Integer.parseInt(arguments[5]));
        long nanos = arguments[0].equals("verify")
                ? driver.verify(genesis, Path.of(arguments[2]), arguments[3])
                : driver.call(genesis, arguments[2], arguments[3], arguments[0].equals("append"));
        if (driver.seen != driver.count) {
            throw new IllegalStateException("there were " + driver.seen + " entries, and not " + driver.count);
        }
        System.out.println(nanos / 1e9);
    }

    private long verify(Genesis genesis, Path export, String log) throws IOException {
        OfflineVerifier verifier = new OfflineVerifier(genesis);
        long began = System.nanoTime();
        try (InputStream file = Files.newInputStream(export)) {
            ExportReader.verify(
                    file,
                    verifier,
                    Optional.empty(),
                    log,
                    entry -> see(entry.index(), entry.id(), entry.dataHex().length()));
        }
        return System.nanoTime() - began;
    }

    private long call(Genesis genesis, String url, String name, boolean appends) {
        try (Quorate quorate = Quorate.builder().urls(url).genesis(genesis).build()) {
            long began = System.nanoTime();
            if (appends) {
                append(quorate.log(name));
            } else {
                follow(quorate.log(name).follow());
            }
            return System.nanoTime() - began;
        }
    }

    private void append(Log log) {
        byte[] data = "x".repeat(size).getBytes(StandardCharsets.UTF_8);
        List<CompletableFuture<Appended>> appends = IntStream.rangeClosed(1, count)
                .mapToObj(_ -> log.append(data))
                .toList();
        appends.stream().map(CompletableFuture::join).forEach(done -> see(done.index(), Optional.of(done.id()), size));
    }

    private void follow(LogConsumer consumer) {
        while (seen < count) {
            consumer.poll(Duration.ofMinutes(1)).forEach(entry -> see(entry.index(), entry.id(), entry.data().length));
        }
    }

    private void see(long index, Optional<String> id, int length) {
        seen++;
        if (index != seen || !id.orElse("").endsWith("-" + seen) || length != size) {
            throw new IllegalStateException(
                    "entry " + seen + " has the index " + index + ", the id " + id + " and " + length + " bytes");
        }
    }
}
