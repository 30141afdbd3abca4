package shop;

import io.quorate.sdk.Event;
import io.quorate.sdk.Log;
import io.quorate.sdk.Quorate;
import java.nio.file.Path;
import java.time.Duration;

/** Uses each of the client's libraries once. Arguments: the file of profiles, a key file, and a text that is new to the chain. */
public final class Tour {
    private Tour() {}

    public static void main(String[] arguments) {
        try (Quorate quorate = Quorate.builder().profile(Path.of(arguments[0]), "alice").build()) {
            run(quorate, arguments);
        }
    }

    static void run(Quorate quorate, String... arguments) {
        String text = arguments[2];
        Log invoices = quorate.log("alice/+invoices");
        long index = invoices.append(Event.of(text).key("order")).join().index();
        System.out.println("private: " + invoices.followFrom(index).poll(Duration.ofMinutes(1)).getFirst().text());

        try (Quorate signing = Quorate.builder()
                .profile(Path.of(arguments[0]), "alice")
                .keyFile(Path.of(arguments[1]))
                .build()) {
            signing.store().put("alice/shop", text);
            System.out.println("signed: " + signing.store().get("alice/shop").orElseThrow().text());
        }
    }
}
