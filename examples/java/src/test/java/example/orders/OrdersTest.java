package example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.junit.DevnetExtension;
import io.quorate.sdk.Log;
import io.quorate.sdk.Quorate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class OrdersTest {
    @RegisterExtension
    static DevnetExtension devnet = new DevnetExtension();

    @Test
    void theFirstProgramAppendsItsEntry() {
        FirstEntry.main(new String[] {devnet.url("alice")});

        try (Quorate alice = devnet.client("alice")) {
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

    @Test
    void twoReplicasCopyEachOrderOnce() throws Exception {
        String url = "jdbc:h2:mem:orders;LOCK_TIMEOUT=60000";
        try (Quorate alice = devnet.client("alice");
                Connection admin = DriverManager.getConnection(url);
                Connection one = DriverManager.getConnection(url);
                Connection two = DriverManager.getConnection(url)) {
            admin.createStatement().execute("""
                    CREATE TABLE orders (text VARCHAR CONSTRAINT broken CHECK text <> 'b');
                    CREATE TABLE positions (log VARCHAR PRIMARY KEY, last VARCHAR);
                    INSERT INTO positions VALUES ('alice/replicated', '0')""");
            Log log = alice.log("alice/replicated");
            log.append("a");
            log.append("b").join();

            // A replica that fails halfway leaves neither an order nor its position.
            assertThrows(SQLException.class, new OrderReplica(log, one)::copyNext);
            admin.createStatement().execute("ALTER TABLE orders DROP CONSTRAINT broken");

            OrderReplica first = new OrderReplica(log, one);
            OrderReplica second = new OrderReplica(log, two);
            assertEquals(2, first.copyNext());
            assertEquals(0, second.copyNext());
            for (String order : List.of("c", "d", "e")) {
                FutureTask<Integer> racing = new FutureTask<>(first::copyNext);
                Thread.startVirtualThread(racing);
                log.append(order);
                assertEquals(1, second.copyNext() + racing.get());
            }

            ResultSet all = admin.createStatement().executeQuery("SELECT text FROM orders ORDER BY text");
            List<String> copied = new ArrayList<>();
            while (all.next()) {
                copied.add(all.getString(1));
            }
            assertEquals(List.of("a", "b", "c", "d", "e"), copied);
        }
    }
}
