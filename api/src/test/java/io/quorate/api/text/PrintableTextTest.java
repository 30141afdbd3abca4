package io.quorate.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PrintableTextTest {
    @Test
    void aTextCanNeitherEndItsLineNorCommandTheTerminal() {
        assertThat(PrintableText.of("a\r\n\u0085\u2028\u2029b\u001b[2J\u202e Z\u00fcrich"))
                .isEqualTo("a?????b?[2J? Z\u00fcrich");
    }

    @Test
    void theSameCharactersAreUnprintableAsForTheLog() {
        String all = IntStream.rangeClosed(0, 0x1ffff)
                .mapToObj(character -> Character.toString(character) + "a")
                .collect(Collectors.joining());

        assertThat(PrintableText.of(all)
                        .equals(PrintableText.UNPRINTABLE.matcher(all).replaceAll("?")))
                .isTrue();
        assertThat(PrintableText.replace("\udb40\udc01\ud83d\ude00\u007f", PrintableText::escape))
                .isEqualTo("\\udb40\\udc01\ud83d\ude00\\u007f");
    }

    @Test
    void asciiIsCutOnlyAboveItsLimit() {
        assertThat(PrintableText.ascii("Z\u00fc ~\u007f\n", 6)).isEqualTo("Z? ~??");
        assertThat(PrintableText.ascii("Z\u00fcrich", 5)).isEqualTo("Z?ric...");
    }
}
