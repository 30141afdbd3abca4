package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogRange;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.log.LogCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** log.md, Receipts. */
class LogReceiptsTest {
    private static final String LOG = "alice/orders";

    private final LedgerChain chain =
            new LedgerChain(LedgerChain.specification(SignatureSchemes.ed25519(), DevelopmentKeys.ALICE)
                    .withModules(Applications.modules().specs()));
    private final OfflineVerifier verifier = new OfflineVerifier(chain.genesis);

    private void append(Bytes data) {
        chain.block(chain.transaction(DevelopmentKeys.ALICE.operator().signer(), LogCalls.append(LOG, data)));
    }

    private Outcome.Proven prove(AboutLog about) {
        return (Outcome.Proven) verifier.verify(StoredForms.encode(chain.receipt(about::claim)), Optional.empty());
    }

    @Test
    void everyRangeProvesExactlyItsEntriesAndFitsNoEarlierIndex() {
        List<Bytes> written = new Random(1)
                .longs(5)
                .mapToObj(number -> Bytes.ofText("entry " + number))
                .toList();
        written.forEach(this::append);

        for (int from = 1; from <= 6; from++) {
            for (int limit = 1; limit <= 6; limit++) {
                AboutLog about = new AboutLog(LOG, from, limit);
                Receipt.Claim claim = prove(about).claim();

                assertThat(LogRange.of(claim).orElseThrow().entries())
                        .map(LogEntry::dataHex)
                        .isEqualTo(written.subList(from - 1, Math.min(5, from - 1 + limit)));
                assertThat(about.fits(claim)).isTrue();
                assertThat(new AboutLog(LOG, from - 1, limit).fits(claim)).isFalse();
                assertThat(new AboutLog("alice/other", from, limit).fits(claim)).isFalse();
            }
        }
    }

    @Test
    void withoutAnIndexOnlyTheRangeFromTheOldestEntryFits() {
        List.of("a", "b", "c").forEach(text -> append(Bytes.ofText(text)));
        chain.block(chain.transaction(DevelopmentKeys.ALICE.operator().signer(), LogCalls.trim(LOG, 2)));
        AboutLog oldest = new AboutLog(LOG, Optional.empty(), 9);

        assertThat(LogRange.of(prove(oldest).claim()).orElseThrow().entries())
                .map(LogEntry::index)
                .containsExactly(2L, 3L);
        assertThat(LongStream.of(2, 3, 4)
                        .filter(from ->
                                oldest.fits(prove(new AboutLog(LOG, from, 9)).claim())))
                .containsExactly(2L);
    }

    @Test
    void largeEntriesEndAReceiptEarly() {
        for (int i = 0; i < 36; i++) {
            append(Bytes.of(new byte[LogCalls.MAX_DATA_BYTES]));
        }

        assertThat(ReceiptSummary.of(prove(new AboutLog(LOG, 1, 100)), verifier.schemas()))
                .startsWith("entries 1 to 35 of log \"alice/orders\", whose newest entry is 36");
    }
}
