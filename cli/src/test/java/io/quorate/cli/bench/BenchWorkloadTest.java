package io.quorate.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.application.Applications;
import io.quorate.cli.bench.BenchWorkload.Shape;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.KvProto;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BenchWorkloadTest {
    private static final ChainId CHAIN = new ChainId(Sha256.hash("bench".getBytes(StandardCharsets.US_ASCII)));

    private static BenchWorkload workload(int valueBytes, int operations, int senders) {
        return new BenchWorkload(
                new Shape(valueBytes, operations, 700),
                CHAIN,
                () -> new BlockTime(1_234),
                Stream.generate(BenchWorkloadTest::sender).limit(senders).toList(),
                new SecureRandom());
    }

    private static BenchSender sender() {
        Signer signer =
                SignatureSchemes.ed25519().signer(SignatureSchemes.ed25519().generateSeed(new SecureRandom()));
        return new BenchSender(signer, "acme/" + signer.publicKey().toHex() + "/");
    }

    @Test
    void transactionsAreSignedForTheChainByTheSendersInTurn() {
        BenchWorkload benchWorkload = workload(32, 1, 3);
        Set<Object> senders = new HashSet<>();
        Set<String> ids = new HashSet<>();
        for (int i = 0; i < 30; i++) {
            Transaction transaction = benchWorkload.get();
            assertThat(transaction.chain()).isEqualTo(CHAIN);
            assertThat(transaction.expiry()).isEqualTo(new BlockTime(1_234));
            assertThat(SignatureSchemes.ed25519()
                            .verify(transaction.sender(), transaction.signingBytes(), transaction.signature()))
                    .isTrue();
            senders.add(transaction.sender());
            ids.add(transaction.id().toString());
        }
        assertThat(senders).hasSize(3);
        assertThat(ids).hasSize(30);
    }

    @Test
    void aSenderWritesALimitedNumberOfItsOwnKeys() {
        BenchWorkload benchWorkload = workload(8, 10, 2);
        Set<String> keys = new HashSet<>();
        for (int i = 0; i < 1_000; i++) {
            Transaction transaction = benchWorkload.get();
            String own = "acme/" + transaction.sender().toHex() + "/";
            assertThat(transaction.operations()).hasSize(10);
            for (byte[] bytes : transaction.operations()) {
                KvProto.Put put =
                        ((KvProto.Call) Applications.modules().operation(bytes).call()).getPut();
                assertThat(put.getKey()).startsWith(own);
                assertThat(put.getValue().size()).isEqualTo(8);
                keys.add(put.getKey());
            }
        }
        assertThat(keys).hasSize(2 * 700);
    }

    @Test
    void anOversizedTransactionIsRefusedBeforeTheRun() {
        assertThatThrownBy(() -> workload(32 * 1024, 256, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> workload(32 * 1024 + 1, 1, 1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aDrainedQueueStillGivesEveryTransactionOnce() {
        BenchWorkload benchWorkload = workload(32, 1, 1);
        Set<String> ids = new HashSet<>();
        try (PresignedTransactions queue = PresignedTransactions.start(benchWorkload, 8)) {
            for (int i = 0; i < 500; i++) {
                ids.add(queue.get().id().toString());
            }
        }
        assertThat(ids).hasSize(500);
    }
}
