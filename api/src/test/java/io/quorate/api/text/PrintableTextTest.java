package io.quorate.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrintableTextTest {
    @Test
    void aTextCanNeitherEndItsLineNorCommandTheTerminal() {
        assertThat(PrintableText.of("a\r\n\u0085\u2028\u2029b\u001b[2J\u202e Z\u00fcrich"))
                .isEqualTo("a?????b?[2J? Z\u00fcrich");
    }

    @Test
    void asciiIsCutOnlyAboveItsLimit() {
        assertThat(PrintableText.ascii("Z\u00fc ~\u007f\n", 6)).isEqualTo("Z? ~??");
        assertThat(PrintableText.ascii("Z\u00fcrich", 5)).isEqualTo("Z?ric...");
    }
}
