package example.orders;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

import io.quorate.apps.log.client.LogPosition;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Copies the log that its first argument names into the file of the second. Each line has a position and an order, so that the two are
 * stored together. A real service would write both in one transaction of its database.
 */
public final class OrderConsumer {
    private final Path file;
    private final LogConsumer consumer;

    public static void main(String[] arguments) throws IOException {
        try (Quorate quorate = Quorate.builder().defaultProfile().build()) {
            OrderConsumer orders = new OrderConsumer(quorate.log(arguments[0]), Path.of(arguments[1]));
            while (true) {
                orders.copyNext();
            }
        }
    }

    OrderConsumer(Log log, Path file) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        this.file = file;
        this.consumer = lines.isEmpty()
                ? log.follow()
                : log.follow(LogPosition.parse(lines.get(lines.size() - 1).split(" ")[0]));
    }

    /** Waits up to a minute for new orders, and returns how many it has copied. */
    int copyNext() throws IOException {
        List<String> lines = consumer.poll(Duration.ofMinutes(1)).stream()
                .map(entry -> entry.position() + " " + entry.text().replaceAll("\\R", " "))
                .toList();
        Files.write(file, lines, CREATE, APPEND, SYNC);
        return lines.size();
    }
}
