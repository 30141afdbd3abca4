package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Long certificates wait for room on their connections: here 67 signatures as long as those of ML-DSA-65. */
class LongCertificatesTest {
    private static final int SIGNATURE_BYTES = 3_309;
    private static final int VIEWS = 12;

    private final TestChain chain = new TestChain(
            Duration.ofHours(1), LongStream.generate(() -> 1).limit(100).toArray());
    private final Solo solo = new Solo(chain, 99, 400, new HashScheme(SIGNATURE_BYTES));

    @BeforeEach
    void itHoldsSomeNullifications() {
        solo.hasKey = false;
        solo.start();
        for (int view = 1; view <= VIEWS; view++) {
            Certificate plain = chain.certificate(
                    Solo.nullifies(view), IntStream.range(0, 67).toArray());
            List<Signature> padded = plain.signatures().stream()
                    .map(signature -> Signature.of(Arrays.copyOf(signature.toBytes(), SIGNATURE_BYTES)))
                    .toList();
            solo.from(0, new Message.CertificateMessage(new Certificate(plain.subject(), plain.signers(), padded)));
        }
        solo.sent.clear();
    }

    private int sentKibibytes() {
        return solo.sent(Message.CertificateMessage.class).stream()
                .mapToInt(message -> message.certificate().signatureBytes() / 1024)
                .sum();
    }

    @Test
    void repeatedRequestsOnAFullConnectionGetOneAnswerWhenItHasRoom() {
        solo.hasRoom = false;
        IntStream.range(0, 500).forEach(i -> solo.from(1, new Message.VoteRequest(Solo.round(1))));
        assertThat(sentKibibytes()).isZero();

        solo.hasRoom = true;
        solo.step();

        assertThat(solo.sent(Message.CertificateMessage.class))
                .as("the requested and the entry certificate")
                .hasSize(2);
    }

    @Test
    void aCertificateIsRebroadcastOnlyOnConnectionsThatHaveRoom() {
        solo.hasRoom = false;
        solo.timeOut().repairTicks(80);
        assertThat(sentKibibytes()).isZero();

        solo.hasRoom = true;
        assertThat(solo.repairTicks(8).sent(Message.CertificateMessage.class)).isNotEmpty();
    }

    @Test
    void aWaitingVoteCountsWithItsSignature() {
        Vote vote = new Vote(Solo.nullifies(1), new ValidatorIndex(0), Signature.of(new byte[SIGNATURE_BYTES]));
        assertThat(MessageFootprint.of(new Message.VoteMessage(vote))).isGreaterThan(SIGNATURE_BYTES);
    }
}
