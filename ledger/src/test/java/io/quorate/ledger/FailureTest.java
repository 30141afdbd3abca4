package io.quorate.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.state.RecordWriter;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.Operation.RegisterInstance;
import io.quorate.ledger.Operation.SubmitEvidence;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.io.InputStream;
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

/** A receipt holds codes and typed details, and never a sentence (ledger.md, Transactions). */
class FailureTest {
    private static final String MALFORMED = FailureCode.MALFORMED_OPERATION.name();
    private static final TransactionId ID = new TransactionId(Hash.ZERO);

    @Test
    void everyFailureHasItsFixedEncodingAndASentence() throws IOException {
        List<String> lines = new ArrayList<>();
        for (FailureReason reason : FailureReason.values()) {
            Failure failure = new Failure(
                    reason, reason.types().stream().map(FailureTest::sample).toList());
            TransactionResult.Failed receipt = failure.toReceipt(ID, 0);
            assertThat(Failure.of(receipt)).isEqualTo(failure);
            assertThat(failure.message()).doesNotContain("{}");
            lines.add(reason + " " + receipt.code() + " " + HexFormat.of().formatHex(receipt.details()));
        }
        try (InputStream golden = FailureTest.class.getResourceAsStream("failures.txt")) {
            assertThat(new String(golden.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .containsExactlyElementsOf(lines);
        }
        assertThat(Stream.of(FailureReason.values()).map(FailureReason::code).distinct())
                .containsExactly(FailureCode.values());
    }

    private static Failure.Detail sample(Failure.Type type) {
        return switch (type) {
            case NUMBER -> Failure.Detail.of(7);
            case INSTANCE_ID -> Failure.Detail.of("a");
            case ACCOUNT -> Failure.Detail.of(PublicKey.of(HexFormat.of().parseHex("abcd")));
        };
    }

    @Test
    void theSentenceIsMadeFromTheDetailsAndIsNotHashed() {
        TransactionResult receipt = LedgerTestChain.fresh().apply(LedgerTestChain.ANNA, Poll.cast("web-1", "v"));

        assertThat(Failure.messageOf((TransactionResult.Failed) receipt)).isEqualTo("instance web-1 is not registered");
        assertThat(new String(receipt.toBytes(), StandardCharsets.ISO_8859_1))
                .endsWith("web-1")
                .doesNotContain("instance");
    }

    @Test
    void forgedDetailsNeverReachTheSentence() {
        for (String details : List.of("", "09", "00000000011b", "00000000016100", "00ffffffff")) {
            assertThat(Failure.messageOf(new TransactionResult.Failed(
                            ID, 0, "NOT_REGISTERED", HexFormat.of().parseHex(details))))
                    .isEqualTo("this version cannot decode the details of the failure");
        }
    }

    @Test
    void allMalformedOperationsFailAlikeWhateverTheDecoderSays() {
        Map<String, byte[]> byMessage = new TreeMap<>();
        Stream.concat(handmade(), mutated()).filter(bytes -> bytes.length > 0).forEach(bytes -> {
            try {
                var unused = Operation.decode(bytes);
            } catch (IllegalArgumentException e) {
                byMessage.put(String.valueOf(e.getMessage()), bytes);
            }
        });
        LedgerTestChain chain = LedgerTestChain.fresh();
        assertThat(byMessage).hasSizeGreaterThan(40).allSatisfy((message, bytes) -> {
            Transaction sent = chain.transactionOf(
                    LedgerTestChain.ANNA, chain.time().plus(LedgerTestChain.MINUTE), List.of(bytes));
            assertThat(chain.block(sent))
                    .containsExactly(new TransactionResult.Failed(sent.id(), 0, MALFORMED, new byte[] {0}));
        });
    }

    private static Stream<byte[]> handmade() {
        RecordWriter longKey = new RecordWriter().octet(8).bytes(new byte[4097]);
        RecordWriter longSignature = new RecordWriter().octet(5).text("v");
        longSignature.bytes(new byte[1]).bytes(new byte[4097]);
        RecordWriter longValue = new RecordWriter()
                .octet(3)
                .text("k")
                .bytes(new byte[32 * 1024 + 1])
                .octet(0);
        RecordWriter longVote = new RecordWriter()
                .octet(2)
                .text("i")
                .text("t")
                .text("v".repeat(4097))
                .flag(false);
        RecordWriter nothing = new RecordWriter()
                .octet(9)
                .bytes(new byte[16])
                .bytes(new byte[32])
                .number(0);
        RecordWriter shortId = new RecordWriter()
                .octet(9)
                .bytes(new byte[15])
                .bytes(new byte[32])
                .number(1);
        RecordWriter shortAccount = new RecordWriter()
                .octet(9)
                .bytes(new byte[16])
                .bytes(new byte[31])
                .number(1);
        RecordWriter reordered = new RecordWriter()
                .octet(11)
                .text("t")
                .octet(2)
                .integer(2)
                .text("b")
                .text("a")
                .octet(1)
                .octet(1);
        reordered.octet(1).flag(false);
        RecordWriter twice = new RecordWriter()
                .octet(11)
                .text("t")
                .octet(2)
                .integer(2)
                .text("a")
                .text("a")
                .octet(1)
                .octet(1);
        twice.octet(1).flag(false);
        RecordWriter nobody = new RecordWriter().octet(11).text("t").octet(2).integer(0);
        RecordWriter secret = opening(1);
        secret.octet(2).number(5).number(5);
        RecordWriter byStake = opening(2);
        byStake.octet(1).flag(false);
        RecordWriter byEffect = opening(3);
        byEffect.octet(1).flag(false);
        RecordWriter before = opening(1);
        before.octet(1).flag(true).number(-1);
        RecordWriter shortNonce =
                new RecordWriter().octet(13).text("i").text("t").text("v").bytes(new byte[31]);
        return Stream.of(
                        longKey,
                        longSignature,
                        longValue,
                        longVote,
                        nothing,
                        shortId,
                        shortAccount,
                        reordered,
                        twice,
                        nobody,
                        secret,
                        byStake,
                        byEffect,
                        before,
                        shortNonce)
                .map(RecordWriter::toBytes);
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
        LedgerTestChain chain = LedgerTestChain.fresh();
        assertThat(chain.fail(
                        LedgerTestChain.ANNA,
                        new RegisterInstance("i"),
                        new SubmitEvidence(StakingChain.of(1, 1).equivocation("b", new Epoch(1), 4))))
                .isEqualTo(FailureCode.MALFORMED_OPERATION);
    }

    /** The start of an encoded OpenDecision for three instances, up to the weighting. */
    private static RecordWriter opening(int weighting) {
        return new RecordWriter()
                .octet(11)
                .text("t")
                .octet(1)
                .integer(3)
                .octet(1)
                .octet(weighting);
    }
}
