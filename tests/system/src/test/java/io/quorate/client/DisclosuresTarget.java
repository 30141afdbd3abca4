package io.quorate.client;

import static io.quorate.system.fuzz.Oracles.canonical;
import static io.quorate.system.fuzz.Oracles.require;
import static io.quorate.system.fuzz.SampleBatches.PRIVATE;

import com.google.protobuf.ByteString;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogRange;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import io.quorate.system.fuzz.FuzzTarget;
import io.quorate.system.fuzz.Oracles;
import io.quorate.system.fuzz.SampleBatches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Receipts of version 3 of the log: ranges, selections by key, and disclosures of private entries. */
public final class DisclosuresTarget implements FuzzTarget {
    private static final String PLAIN = "alice/l";
    private static final int COUNT = 5;

    private final VectorChain chain;
    private final OfflineVerifier verifier;
    private final List<LogEntry> genuine;

    public DisclosuresTarget() throws IOException {
        chain = new VectorChain(
                new VectorFiles(),
                "fuzz",
                GenesisFormat.read(Path.of("../../docs/spec/vectors/genesis/log-v3-defaults.json")));
        verifier = new OfflineVerifier(chain.ledger.genesis);
        chain.send(
                DevelopmentKeys.ALICE.operator().signer(),
                PrivacyCalls.publishKey(SampleBatches.KEY.publicKey(), false),
                SampleBatches.share(1),
                BatchCalls.batch(SampleBatches.sealed(1, COUNT)),
                BatchCalls.batch(SampleBatches.batch(PLAIN, 1, COUNT).build()));
        genuine = Stream.of(range(PLAIN, 1, COUNT), range(PRIVATE, 1, COUNT), disclosed(1, COUNT))
                .flatMap(receipt -> proven(receipt).orElseThrow().entries().stream())
                .toList();
    }

    private Receipt range(String log, int from, int count) {
        return chain.ledger.receipt(new AboutLog(log, from, count)::claim);
    }

    private Receipt disclosed(int from, int count) {
        return LogVectors.edited(range(PRIVATE, from, count), claim -> {
            for (int index = from; index < from + count; index++) {
                claim.getRunsBuilder(0)
                        .addOpenings(
                                ByteString.copyFrom(SampleBatches.SECRET.opening("alice", SampleBatches.salt(index))));
            }
        });
    }

    @Override
    public List<byte[]> seeds() {
        AboutLog byKey = new AboutLog(PLAIN, Optional.empty(), COUNT, Optional.of(Bytes.ofText("k")), false);
        return Stream.of(
                        range(PLAIN, 2, 3),
                        range(PLAIN, COUNT + 1, 1),
                        chain.ledger.receipt(byKey::claim),
                        disclosed(1, 2))
                .map(StoredForms::encode)
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        // The seal is only a checksum, which a forger would correct.
        Optional<LogRange> range = canonical(input, StoredForms::receipt, StoredForms::encode)
                .flatMap(receipt -> proven(receipt.sealed(StoredForms.seal(receipt))));
        range.ifPresent(found -> require(genuine.containsAll(found.entries()), "a proven entry is in the log"));
        return range.isPresent();
    }

    private Optional<LogRange> proven(Receipt receipt) {
        if (!(verifier.verify(receipt, Optional.empty()) instanceof Outcome.Proven proven)) {
            return Optional.empty();
        }
        ReceiptSummary.of(proven, verifier.schemas()).lines().forEach(Oracles::requirePrintable);
        return LogRange.selection(proven.claim());
    }
}
