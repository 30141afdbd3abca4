package io.quorate.protocol.protobuf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.google.protobuf.ByteString;
import com.google.protobuf.ListValue;
import com.google.protobuf.Value;
import io.quorate.protocol.codec.wire.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictReaderTest {
    private static final StrictReader<Wire.Subject> SUBJECT = StrictReader.of(
            Wire.Subject.getDefaultInstance(), new FieldLimits(Wire.getDescriptor()).bytes(2, "Subject.block"));

    @ParameterizedTest
    @CsvSource({
        "7801, field 15 of quorate.wire.Subject is not known",
        "12027801, field 15 of quorate.wire.Round is not known",
        "0a00, field 1 of quorate.wire.Subject is not known",
        "08010801, kind occurs more than once",
        "2203010203, block is longer than 2 bytes",
        "088100, not in canonical form",
        "0800, not in canonical form",
        "220201, malformed",
        "0c7801, malformed",
        "12030c7801, malformed"
    })
    void refusesWithTheReason(String hex, String reason) {
        ByteString bytes = ByteString.fromHex(hex);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SUBJECT.read(bytes.toByteArray()))
                .withMessageContaining(reason);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SUBJECT.readInAnyOrder(bytes))
                .withMessageContaining(reason);
    }

    @Test
    void acceptsAnotherOrderOnlyOnRequest() {
        ByteString bytes = ByteString.fromHex("18020801");

        assertThat(SUBJECT.readInAnyOrder(bytes).getParentView()).isEqualTo(2);
        assertThatIllegalArgumentException().isThrownBy(() -> SUBJECT.read(bytes.toByteArray()));
    }

    @Test
    void limitsNesting() {
        Value deepest = Value.getDefaultInstance();
        for (int depth = 0; depth < StrictReader.MAX_DEPTH; depth += 2) {
            deepest = Value.newBuilder()
                    .setListValue(ListValue.newBuilder().addValues(deepest))
                    .build();
        }
        ListValue deeper = ListValue.newBuilder().addValues(deepest).build();

        assertThat(StrictReader.of(deepest).read(deepest.toByteArray())).isEqualTo(deepest);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> StrictReader.of(deeper).read(deeper.toByteArray()))
                .withMessageContaining("32 levels");
    }

    @Test
    void aLimitCanBeNeitherForgottenNorMisspelled() {
        FieldLimits limits = new FieldLimits(Wire.getDescriptor()).bytes(64, "Vote.signature");

        assertThatIllegalStateException()
                .isThrownBy(() -> StrictReader.of(Wire.Vote.getDefaultInstance(), limits))
                .withMessageContaining("Subject.block has no limit");
        assertThatIllegalStateException().isThrownBy(() -> limits.bytes(32, "Subject.id"));
    }
}
