package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** receipts.md, The content of a transaction. */
class ReceiptContentTest extends HistoryFixture {
    private static Optional<Transaction> content(JsonNode result) {
        Receipt receipt = StoredForms.receipt(
                HexFormat.of().parseHex(result.required("receipt").asString()));
        return ((Receipt.Execution) receipt.claim()).content();
    }

    private Transaction ofSize(int bytes) {
        int overhead = signed(DevelopmentKeys.ALICE, padded(60_000)).size() - 60_000;
        return signed(DevelopmentKeys.ALICE, padded(bytes - overhead));
    }

    private static Operation padded(int bytes) {
        return Operation.of("staking", BytesValue.of(ByteString.copyFrom(new byte[bytes])));
    }

    @Test
    void onlyACallThatAsksGetsTheContent() {
        Transaction transaction = execute(put(1));
        seal(List.of()); // only every second block has a certificate

        assertThat(content(receipt(transaction).required("result"))).contains(transaction);
        assertThat(content(rpc.result("chain.receipt", "{'tx':'" + transaction.id() + "'}")))
                .isEmpty();
    }

    @Test
    void ofLongEvidenceOnlyTheResultIsProven() {
        Transaction longest = ofSize(Transaction.MAX_BYTES);
        Transaction tooLong = ofSize(Transaction.MAX_BYTES + 1);
        seal(List.of(tooLong, longest));
        seal(List.of());

        assertThat(content(receipt(longest).required("result"))).contains(longest);
        JsonNode refusal = receipt(tooLong).at("/error/data");
        assertThat(refusal.path("code").asString()).isEqualTo("TOO_LARGE");
        assertThat(refusal.path("parameter").asString()).isEqualTo("content");
        assertThat(content(rpc.result("chain.receipt", "{'tx':'" + tooLong.id() + "'}")))
                .isEmpty();
    }
}
