package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.network.LogCapture;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SignatureFloodTest {
    private long nanos;
    private final HealthFixture node = new HealthFixture(VotingKeys.of(), Duration.ofSeconds(1), () -> nanos, () -> 0);

    /** A peer is the name of its validator and a digit. */
    private Map<String, Long> afterAPeriodOf(Map<String, Integer> signatures) {
        signatures.forEach((peer, count) -> node.activity.received(
                HealthFixture.key(peer.substring(0, peer.length() - 1)).orElseThrow(), count));
        nanos += ValidatorActivity.FLOOD_WINDOW.toNanos();
        Map<String, Long> rates = new TreeMap<>();
        node.check()
                .validators()
                .forEach(validator -> validator.floodRate().ifPresent(rate -> rates.put(validator.name(), rate)));
        return rates;
    }

    @Test
    void aLastingFloodIsLoggedOnce() {
        try (LogCapture log = new LogCapture("quorate.node")) {
            afterAPeriodOf(Map.of("bob1", 20, "dave1", 18_000));
            afterAPeriodOf(Map.of("bob1", 20, "dave1", 18_000));

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("3600 signatures"))
                    .singleElement()
                    .asString()
                    .contains("dave");
        }
    }

    @Test
    void allNodesOfAValidatorCountTogetherUntilTheFloodEnds() {
        assertThat(afterAPeriodOf(Map.of("bob1", 20, "charlie1", 20, "dave1", 9_000, "dave2", 9_000, "eve1", 90_000)))
                .isEqualTo(Map.of("dave", 3_600L));
        assertThat(afterAPeriodOf(Map.of("bob1", 20, "charlie1", 20, "dave1", 9_000)))
                .isEmpty();
    }

    @Test
    void aValidatorWithAllTheClientsIsNotNamedWhileThisNodeIsStalled() {
        assertThat(afterAPeriodOf(Map.of("bob1", 10_000, "charlie1", 10_000, "dave1", 50_000)))
                .isEmpty();
    }

    @Test
    void aValidatorThatServesOldBlocksIsNotNamed() {
        Certificate certificate = new Certificate(
                VoteSubject.nullify(Round.of(1, 1)),
                Signers.none(1).with(new ValidatorIndex(0)),
                List.of(Signature.of(new byte[64])));
        Collections.nCopies(50_000, certificate).forEach(node.activity::certified);

        assertThat(afterAPeriodOf(Map.of("bob1", 20, "charlie1", 20, "dave1", 50_000)))
                .isEmpty();
    }
}
