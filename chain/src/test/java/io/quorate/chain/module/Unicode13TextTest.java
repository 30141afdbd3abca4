package io.quorate.chain.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

class Unicode13TextTest {
    @Test
    void aCharacterThatIsNewerThanUnicode13IsReplaced() {
        String meltingFace = Character.toString(0x1FAE0);
        String ninja = Character.toString(0x1F977);

        assertThat(new Failure("A", 0, List.of("a\n" + meltingFace + ninja + "\uD800")).printableDetails())
                .containsExactly("a??" + ninja + "?");
    }

    /** The checksum is that of the pattern for the categories C, Zl and Zp on Java 17. */
    @Test
    void everyCodePointIsTreatedAsOnJava17() {
        CRC32 replaced = new CRC32();
        for (int character = 0; character <= Character.MAX_CODE_POINT; character++) {
            String text = Character.toString(character);
            replaced.update(Unicode13Text.printable(text).equals(text) ? 0 : 1);
        }

        assertThat(replaced.getValue()).isEqualTo(621_976_135);
    }
}
