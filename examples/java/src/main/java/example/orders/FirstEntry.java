package example.orders;

import io.quorate.sdk.Log;
import io.quorate.sdk.Quorate;

/** Appends an entry to the devnet at a URL, and reads it back proven. */
public final class FirstEntry {
    public static void main(String[] urls) {
        try (Quorate quorate = Quorate.builder().urls(urls).developmentChain("local4").build()) {
            Log log = quorate.log("@shared");
            long index = log.append("order 17 placed").join().index();
            System.out.println(log.get(index).orElseThrow().text());
        }
    }
}
