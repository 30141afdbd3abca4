package io.quorate.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class TerminalTest {
    @Test
    void aCommandWithNothingMoreToPrintLearnsThatItsReaderHasGone() throws Exception {
        Process process = ChildMain.start(Waiting.class);
        try {
            try (BufferedReader output = process.inputReader(UTF_8)) {
                assertThat(output.readLine()).isEqualTo("the only line");
            }
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.getErrorStream()).asString(UTF_8).contains("cannot write to standard output");
        } finally {
            process.destroyForcibly();
        }
    }

    static final class Waiting {
        private Waiting() {}

        public static void main(String[] arguments) throws InterruptedException {
            Terminal terminal = Terminal.system();
            terminal.requireReader();
            terminal.print("the only line");
            while (true) {
                terminal.requireReader();
                Thread.sleep(20);
            }
        }
    }
}
