package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.MemberChain;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.execution.QuorumFailures;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A result holds codes and typed details, and never a sentence (ledger.md, Transactions). */
class FailureTest {
    private static final String MALFORMED = FailureCode.MALFORMED_OPERATION.name();
    private static final TransactionId ID = new TransactionId(Hash.ZERO);

    @Test
    void detailsHaveAFixedEncoding() {
        Failure failure = new Failure("CODE", 2, List.of(-1, "a", PublicKey.fromHex("abcd")));

        assertThat(HexFormat.of().formatHex(failure.encodeDetails()))
                .isEqualTo("0802" + "12020801" + "1203120161" + "12041a02abcd");
        assertThat(Failure.of(failure.toResult(ID, 0, "kv"))).isEqualTo(failure);
    }

    @Test
    void failureMessageIsBuiltFromTheDetailsAndIsNotHashed() {
        TransactionResult result = BuiltInTestChain.fresh().apply(BuiltInTestChain.ANNA, Poll.cast("web-1", "v"));

        assertThat(BuiltInTestChain.MODULES.schemas().message((TransactionResult.Failed) result))
                .isEqualTo("instance anna/web-1 is not registered");
        assertThat(new String(result.toBytes(), StandardCharsets.ISO_8859_1))
                .endsWith("web-1")
                .doesNotContain("instance");
    }

    @Test
    void forgedDetailsNeverAppearInTheFailureMessage() {
        for (String details : List.of("09", "1200", "12031201ff", "7801")) {
            assertThat(BuiltInTestChain.MODULES
                            .schemas()
                            .message(new TransactionResult.Failed(
                                    ID,
                                    0,
                                    "quorum",
                                    "NOT_REGISTERED",
                                    HexFormat.of().parseHex(details))))
                    .isEqualTo("this version cannot decode the details of the failure");
        }
        assertThat(BuiltInTestChain.MODULES
                        .schemas()
                        .message(QuorumFailures.NOT_REGISTERED
                                .with("\u001b[2J{}")
                                .toResult(ID, 0, "quorum")))
                .isEqualTo("instance ?[2J{} is not registered");
    }

    @Test
    void allMalformedOperationsFailAlikeWhateverTheDecoderSays() {
        Map<String, byte[]> byMessage = new TreeMap<>();
        mutated().filter(bytes -> bytes.length > 0).forEach(bytes -> {
            try {
                var _ = BuiltInTestChain.MODULES.operation(bytes);
            } catch (IllegalArgumentException e) {
                byMessage.put(String.valueOf(e.getMessage()), bytes);
            }
        });
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        assertThat(byMessage).hasSizeGreaterThan(20).allSatisfy((message, bytes) -> {
            Transaction sent = chain.transactionOf(
                    BuiltInTestChain.ANNA, chain.time().plus(BuiltInTestChain.MINUTE), List.of(bytes));
            TransactionResult.Failed failed =
                    (TransactionResult.Failed) chain.block(sent).get(0);
            assertThat(failed.code()).isEqualTo(message.contains("built-in") ? "UNKNOWN_MODULE" : MALFORMED);
            assertThat(failed.details()).isEmpty();
        });
    }

    private static Stream<byte[]> mutated() {
        Random random = new Random(11);
        List<byte[]> all = new ArrayList<>();
        for (Operation operation : OperationTest.operations()) {
            byte[] bytes = operation.encode();
            all.add(Arrays.copyOf(bytes, bytes.length + 1));
            all.add(Arrays.copyOf(bytes, bytes.length - 1));
            for (int i = 0; i < 8 * Math.min(bytes.length, 400); i++) {
                byte[] flipped = bytes.clone();
                flipped[i / 8] ^= (byte) (1 << (i % 8));
                all.add(flipped);
            }
            for (int i = 0; i < 500; i++) {
                byte[] changed = bytes.clone();
                changed[random.nextInt(bytes.length)] = (byte) random.nextInt();
                changed[random.nextInt(bytes.length)] = (byte) random.nextInt(4);
                all.add(changed);
            }
        }
        return all.stream();
    }

    @Test
    void evidenceBesideAnotherOperationIsMalformed() {
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        assertThat(chain.fail(
                        BuiltInTestChain.ANNA,
                        Poll.cast("i", "v"),
                        new SubmitEvidence(MemberChain.of(1, 1).equivocation("b", new Epoch(1), 4))))
                .isEqualTo(FailureCode.MALFORMED_OPERATION);
    }
}
