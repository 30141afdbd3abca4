package io.quorate.protocol.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.codec.wire.Wire;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WireFieldsTest {
    /** Each list is within its own limit. Parsed, ten megabytes of such items exhaust a heap of 256 MB. */
    @Test
    void aReceiptOfTooManyTinyItemsIsRefusedBeforeItIsParsed() {
        Wire.ValidatorSet.Builder set = Wire.ValidatorSet.newBuilder();
        IntStream.range(0, 1_000).forEach(i -> set.addValidatorsBuilder());
        Wire.Receipt.Builder receipt = Wire.Receipt.newBuilder();
        IntStream.range(0, 400).forEach(i -> receipt.addStepsBuilder().setSet(set));

        assertThatThrownBy(() -> StoredForms.receipt(receipt.build().toByteArray()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("more than 400000 list items");
    }
}
