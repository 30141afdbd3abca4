package io.quorate.protocol.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Transactions and their results have exactly one encoding. The bytes here are written from transaction.proto by hand.
 */
class TransactionTest {
    private static final String CHAIN = "0a20" + "00".repeat(32);
    private static final String SENDER = "1220" + "00".repeat(32);
    private static final String SALT = "1a10" + "00".repeat(16);
    private static final String START = CHAIN + SENDER + SALT;
    private static final String BODY = START + "2007" + "2a0161" + "2a00";
    private static final String SIGNATURE = "1240" + "00".repeat(64);
    private static final String ID = "0a20" + "00".repeat(32);

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private static String field(String body) {
        return "0a" + HexFormat.of().toHexDigits((byte) (body.length() / 2)) + body;
    }

    private static Transaction transaction(int keyBytes, int signatureBytes, List<byte[]> operations) {
        return new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        PublicKey.of(new byte[keyBytes]),
                        new Transaction.Salt(0, 0),
                        new BlockTime(7),
                        operations)
                .signed(Signature.of(new byte[signatureBytes]));
    }

    @Test
    void theSignatureCoversTheBodyAsItIsSent() {
        Transaction transaction = transaction(32, 64, List.of(bytes("61"), bytes("")));

        assertThat(transaction.bytes()).isEqualTo(bytes(field(BODY) + SIGNATURE));
        assertThat(transaction.signingBytes()).isEqualTo(bytes(Bytes.ofText("quorate.transaction.v1") + BODY));
        assertThat(transaction.operations()).containsExactly(bytes("61"), bytes(""));
    }

    @Test
    void aRelayCannotEncodeASignedBodyInAnotherWay() {
        for (String hex : List.of(
                SIGNATURE + field(BODY),
                field(BODY) + SIGNATURE + "1801",
                field(BODY) + SIGNATURE + SIGNATURE,
                field(BODY) + field(BODY) + SIGNATURE,
                field(BODY) + "12c000" + "00".repeat(64),
                field(BODY) + "920040" + "00".repeat(64),
                field(BODY) + "1241" + "00".repeat(65))) {
            assertThatIllegalArgumentException().as(hex).isThrownBy(() -> Transaction.fromBytes(bytes(hex)));
        }
    }

    @Test
    void aBodyMustBeCanonical() {
        for (String body : List.of(
                SENDER + CHAIN + SALT,
                CHAIN + SENDER + "1a0100",
                START + "2000",
                START + "208700",
                START + "20ffffffffffffffffff01",
                START + "2a00" + "2007",
                START + "2a8000",
                START + "2a05",
                BODY + "3001")) {
            assertThatIllegalArgumentException()
                    .as(body)
                    .isThrownBy(() -> Transaction.fromBytes(bytes(field(body) + SIGNATURE)));
        }
    }

    @Test
    void everyTruncationIsRefused() {
        byte[] whole = transaction(897, 666, List.of(new byte[200])).bytes();
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatIllegalArgumentException().isThrownBy(() -> Transaction.fromBytes(part));
        }
    }

    @Test
    void anAddressIsNotAKey() {
        assertThatIllegalArgumentException().isThrownBy(() -> transaction(PublicKey.ADDRESS_BYTES, 64, List.of()));
    }

    @Test
    void theNumberOfOperationsIsLimited() {
        assertThat(transaction(32, 64, Collections.nCopies(256, new byte[0])).operations())
                .hasSize(256);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> transaction(32, 64, Collections.nCopies(257, new byte[0])));
    }

    @Test
    void aResultMustBeCanonical() {
        assertThat(TransactionResult.fromBytes(bytes(ID + "1a0b" + "0802" + "12016d" + "1a0143" + "2201ff")))
                .isEqualTo(new TransactionResult.Failed(new TransactionId(Hash.ZERO), 2, "m", "C", bytes("ff")));
        for (String rest :
                List.of("12001a00", "1a021200", "1a031201ff", "1a06088080808010", "2001", "1200".repeat(257))) {
            assertThatIllegalArgumentException()
                    .as(rest)
                    .isThrownBy(() -> TransactionResult.fromBytes(bytes(ID + rest)));
        }
    }
}
