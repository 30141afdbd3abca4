package io.quorate.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.api.text.Utf8Text;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class JsonTest {
    private record Item(
            @Doc("a number") @Values(min = 1, max = 9) int count) {}

    private record Stamp(
            @Doc("a wrapped number") Height height,
            @Doc("bytes") Bytes proof) {}

    private record Order(
            @Doc("a string") String name,
            @Doc("objects") @Values(max = 100) List<Item> items,
            @Doc("may be absent") Optional<Integer> limit,
            Stamp embedded) {}

    private static final String TEXT = "{'name':'a','items':[{'count':2}],'height':7,'proof':'6a'}";
    private static final Order ORDER =
            new Order("a", List.of(new Item(2)), Optional.empty(), new Stamp(new Height(7), Bytes.ofText("j")));

    private static JsonNode read(String text) {
        return Json.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aRecordIsWrittenInTheOrderOfItsComponentsAndReadBack() {
        assertThat(Json.of(ORDER)).hasToString(read(TEXT).toString());
        assertThat(Json.parse(read(TEXT), Order.class)).isEqualTo(ORDER);
    }

    private record Note(
            @Doc("text") Optional<String> data,
            @Doc("bytes") @Values(text = "data") Bytes dataHex) {}

    @Test
    void bytesAreRestoredFromTheirText() {
        Note note = new Note(Optional.of("\ufeff\ufffd\ud83d\ude00"), Bytes.ofText("\ufeff\ufffd\ud83d\ude00"));

        assertThat(Utf8Text.of(note.dataHex())).isEqualTo(note.data());
        assertThat(Json.of(note, JsonStyle.LEAN).has("dataHex")).isFalse();
        assertThat(Json.parseAnswer(Json.of(note, JsonStyle.LEAN), Note.class)).isEqualTo(note);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Json.parseAnswer(read("{}"), Note.class))
                .withMessage("dataHex: is missing");
    }

    @Test
    void unknownKeysAreErrorsExceptInAnswers() {
        JsonNode more = read(TEXT.replace("2}]", "2,'cont':1}],'limti':1"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Json.parse(more, Order.class))
                .withMessageContainingAll("limti: unknown key; did you mean \"limit\"?", "items[0].cont: unknown key");
        assertThat(Json.parseAnswer(more, Order.class)).isEqualTo(ORDER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'name':'a',   | ``                   | name: is missing
            'a'           | null                 | name: must be a string
            'a'           | '\\ud800'            | name: is not well-formed Unicode
            'a'           | '\\ud83d\\ude00\\ude00' | name: is not well-formed Unicode
            2             | '2'                  | items[0].count: must be an integer
            2             | 2.0                  | items[0].count: must be an integer
            2             | 10                   | items[0].count: must be between 1 and 9
            [{'count':2}] | {'count':2}          | items: must be an array
            '6a'          | '6'                  | proof: must be a string of hexadecimal digits
            7             | 7,'limit':4294967297 | limit: 4294967297 is out of range
            7             | -1                   | height:
            """)
    void nothingIsCoercedAndTheErrorNamesTheKey(String part, String replacement, String problem) {
        JsonNode wrong = read(TEXT.replace(part, replacement));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Json.parse(wrong, Order.class))
                .withMessageStartingWith(problem);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Json.parseAnswer(wrong, Order.class))
                .withMessageStartingWith(problem);
    }

    @Test
    void atMostTwentyProblemsAreReported() {
        JsonNode wrong = read(TEXT.replace("[", "[" + "{},".repeat(50)));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Json.parse(wrong, Order.class))
                .withMessageEndingWith("items[19].count: is missing");
    }

    @Test
    void aMalformedDocumentIsRefusedInOnePrintableLine() {
        for (String text : List.of(
                "{",
                "{} {}",
                "{'a\\n\\u001b':1,'a\\n\\u001b':2}",
                "x\u001b",
                "[".repeat(101) + "]".repeat(101),
                "1".repeat(65))) {
            assertThatIllegalArgumentException()
                    .as(text)
                    .isThrownBy(() -> read(text))
                    .withMessageMatching("invalid JSON: \\P{C}+")
                    .withMessageNotContaining("Stream");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Json.read(new byte[] {0x22, (byte) 0xff, 0x22}))
                .withMessageContaining("not UTF-8");
    }

    @Test
    void printableJsonEscapesControlCharactersAndKeepsTheValue() {
        String escaped = "{\"\\u009b\":\"é$1\\n\\u202e\\u2028\\udb40\\udc01\"}";

        assertThat(Json.printable(read(escaped))).isEqualTo(escaped);
    }
}
