package example.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.sdk.Log;
import io.quorate.sdk.Quorate;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.stream.Stream;

/** Appends each line of its input to the log that its argument names. A line is an order, and begins with the order's number. */
public final class OrderProducer {
    public static void main(String[] arguments) {
        // Closing waits until every order is in the log, and throws if one is not.
        try (Quorate quorate = Quorate.builder().defaultProfile().build()) {
            publish(new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines(), quorate.log(arguments[0]));
        }
    }

    /** The id comes from the order, so publishing it again appends nothing. */
    static void publish(Stream<String> orders, Log log) {
        orders.filter(order -> !order.isBlank()).forEach(order -> log.append("order-" + order.split(" ")[0], order));
    }
}
