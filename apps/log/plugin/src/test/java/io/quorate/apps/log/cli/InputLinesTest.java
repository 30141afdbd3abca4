package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.apps.log.client.BatchAppender;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class InputLinesTest {
    /** Repeats a text for ever. */
    private static final class Endless extends InputStream {
        private final CompletableFuture<Thread> reader = new CompletableFuture<>();
        private final String text;
        private int at;

        Endless(String text) {
            this.text = text;
        }

        @Override
        public int read() {
            reader.complete(Thread.currentThread());
            at++;
            return text.charAt((at - 1) % text.length());
        }
    }

    @Test
    void itDoesNotMatterWhereAPipeDividesTheInput() {
        InputStream byteByByte = new ByteArrayInputStream("\ufeffa\r\n\r\n\u00e9\rb".getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                return super.read(buffer, offset, 1);
            }
        };
        InputLines input =
                new InputLines(byteByByte, new InputLines.Labels("id", Optional.empty(), Optional.empty(), List.of()));
        List<String> lines = new ArrayList<>();

        for (boolean hasMore = true; hasMore; ) {
            hasMore = input.read(line -> lines.add(line.number() + " "
                    + line.entry().id() + " " + new String(line.entry().data().toBytes(), UTF_8)));
        }

        assertThat(lines).containsExactly("1 id-1 a", "3 id-2 \u00e9", "4 id-3 b");
    }

    @Test
    void aLineWithoutAnEndIsRefusedBeforeItFillsTheMemory() {
        InputLines input = new InputLines(
                new Endless("x"), new InputLines.Labels("id", Optional.empty(), Optional.empty(), List.of()));

        assertThatThrownBy(() -> {
                    while (true) {
                        input.read(line -> {});
                    }
                })
                .hasMessageContaining("line 1 is longer than");
    }

    @Test
    void aFastWriterIsReadOnlyAsFarAsACallCanCarry() {
        Endless input = new Endless("an entry\n");
        ReadAhead ahead = new ReadAhead();
        ahead.start(new InputLines(input, new InputLines.Labels("id", Optional.empty(), Optional.empty(), List.of())));

        Thread reader = input.reader.join();
        while (ahead.present().size() < BatchAppender.MAX_ENTRIES || reader.getState() != Thread.State.WAITING) {
            Thread.yield();
        }

        assertThat(ahead.present()).hasSizeLessThan(2 * BatchAppender.MAX_ENTRIES);
        ahead.stop();
    }
}
