package io.quorate.chain.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.Encoding;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Texts in records must be well-formed UTF-8, so that each text has one encoding. */
class RecordTextTest {
    @ParameterizedTest(name = "{index}")
    @ValueSource(strings = {"", "deploy", "a?b", "é", "\uFFFD", "\uD83D\uDE80", "\u0000"})
    void textsAreWrittenAndRead(String text) {
        assertThat(read(Encoding.utf8(text))).contains(text);
    }

    @ParameterizedTest(name = "{index}")
    @ValueSource(strings = {"\uD83D", "\uDE80", "a\uD83Db", "\uDE80\uD83D"})
    void unpairedSurrogatesAreRefused(String text) {
        assertThatThrownBy(() -> Encoding.utf8(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("an unpaired surrogate");
    }

    /**
     * An overlong encoding, a surrogate, a code point above the maximum, a truncated sequence, and invalid first bytes.
     */
    @ParameterizedTest
    @ValueSource(strings = {"c080", "eda0bd", "f4908080", "e282", "80", "ff", "61ff"})
    void malformedUtf8IsRefused(String hex) {
        assertThat(read(HexFormat.of().parseHex(hex))).isEmpty();
    }

    @Test
    @Tag("full")
    void readsTheSameTextsAsAStrictDecoder() {
        Random random = new Random(1);
        byte[] parts = HexFormat.of().parseHex("41c2a9e282acf09f9a80edbfbdeda0f490ff");
        for (int run = 0; run < 100_000; run++) {
            byte[] bytes = new byte[random.nextInt(7)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = parts[random.nextInt(parts.length)];
            }

            assertThat(read(bytes)).as("%s", HexFormat.of().formatHex(bytes)).isEqualTo(strict(bytes));
        }
    }

    private static Optional<String> read(byte[] text) {
        byte[] record = Encoding.encode(BytesValue.of(ByteString.copyFrom(text)));
        try {
            return Optional.of(
                    Encoding.decode(StringValue.getDefaultInstance(), record).getValue());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> strict(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
