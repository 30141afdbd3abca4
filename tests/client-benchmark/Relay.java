import io.quorate.system.support.SlowLink;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/** Prints a URL that leads to the given one, with a round trip of 100 ms at 1 Gbit/s. It runs until it is killed. */
final class Relay {
    private Relay() {}

    public static void main(String[] arguments) throws IOException {
        System.out.println(new SlowLink(URI.create(arguments[0]), Duration.ofMillis(50), 1_000_000_000L).url());
    }
}
