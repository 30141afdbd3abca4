package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ExportProgressTest {
    private static String shown(boolean interactive) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, false, UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), interactive);
        AtomicLong seconds = new AtomicLong(7);
        try (ExportProgress progress = new ExportProgress(terminal, () -> TimeUnit.SECONDS.toNanos(seconds.get()))) {
            seconds.addAndGet(20);
            progress.show(100, 1000);
            seconds.addAndGet(10);
            progress.show(750, 1000);
        }
        return bytes.toString(UTF_8);
    }

    @Test
    void aTerminalGetsTheTimeLeftInOneLineThatIsErased() {
        String first = "100 of 1000 entries (10%), about 3 min left";
        String second = "750 of 1000 entries (75%), about 10 s left";

        assertThat(shown(true))
                .isEqualTo(String.join(
                        "\r", "", "", first, " ".repeat(first.length()), second, " ".repeat(second.length()), ""));
    }

    @Test
    void aPipeGetsNothing() {
        assertThat(shown(false)).isEmpty();
    }
}
