package example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quorate.sdk.Quorate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrdersTest {
    @AutoClose
    private static TestDevnet devnet;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        devnet = new TestDevnet(directory);
    }

    @Test
    void theFirstProgramAppendsItsEntry() {
        try (Quorate alice = devnet.client("alice")) {
            FirstEntry.main(new String[] {alice.rpc().connection().url().toString()});

            assertEquals("order 17 placed", alice.log("@shared").get(1).orElseThrow().text());
        }
    }

    @Test
    void bobGetsEachOrderOnceAndInOrder(@TempDir Path directory) throws Exception {
        List<String> orders = IntStream.range(0, 1_000).mapToObj(n -> n + " chairs").toList();
        Path copy = directory.resolve("orders.txt");

        try (Quorate alice = devnet.client("alice");
                Quorate bob = devnet.client("bob")) {
            OrderProducer.publish(orders.stream().limit(600), alice.log("alice/orders"));
            devnet.kill("dave");
            OrderProducer.publish(orders.stream(), alice.log("alice/orders")); // as after a restart
            alice.flush();

            while (!Files.exists(copy) || Files.readAllLines(copy).size() < orders.size()) {
                assertNotEquals(0, new OrderConsumer(bob.log("alice/orders"), copy).copyNext());
            }
        }

        assertEquals(orders, Files.readAllLines(copy).stream().map(line -> line.split(" ", 2)[1]).toList());
    }
}
