package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esotericsoftware.kryo.io.Output;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.ledger.Ledger;
import io.quorate.node.config.Chains;
import io.quorate.node.recorder.ReplayException;
import io.quorate.node.recorder.ReplicaImage;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.memory.MemorySigningJournal;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.Genesis;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Chain;
import io.quorate.simulator.scenario.CharacterKind;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** operations.md, Recording: a replica can be stored in every state that faults and lies bring about. */
class ReplicaImageTest {
    private final Genesis genesis = Chains.load("local4");
    private final SignatureScheme scheme = SignatureSchemes.ed25519();
    private final ReplicaPorts ports = new ReplicaPorts(
            Network.NONE,
            (timer, delay) -> {},
            new MemoryBlockStore(),
            new MemorySigningJournal(new MemoryDisk(), 1_000),
            Ledger.of(genesis, scheme, scheme),
            () -> List.of(DevelopmentKeys.ALICE.validator().signer()),
            Optional.empty(),
            new Observer() {});
    private final Verifier verifier = Verifier.of(genesis, scheme, scheme);
    private final ReplicaImage images =
            new ReplicaImage(ports, verifier, key -> Signer.of(key, message -> Signature.of(message)));
    private int copies;

    @ParameterizedTest
    @EnumSource(CharacterKind.class)
    void theCopyOfAReplicaHoldsWhatTheReplicaHolds(CharacterKind kind) {
        Scenario scenario = new Scenario(
                77,
                Collections.nCopies(4, 1L),
                List.of(new ByzantineValidator(1, List.of(kind))),
                new Conditions(Delays.parse("1..40ms"), 0.03, 0, 0),
                List.of(),
                new Chain(250, 200, 1_500),
                new ClientLoad(false, 20),
                10);

        Simulation.run(scenario, new RunObserver() {
            @Override
            public void ticked(long now, int machine, Replica replica) {
                if (machine == 0) {
                    Replica copy = images.read(images.write(replica).orElseThrow());
                    assertThat(copy.snapshot()).isEqualTo(replica.snapshot());
                    assertThat(copy.live()).isEqualTo(replica.live());
                    copies++;
                }
            }

            @Override
            public boolean hasSeenEnough() {
                return copies >= 10;
            }
        });

        assertThat(copies).isGreaterThanOrEqualTo(5);
    }

    @Test
    void anImageHoldsThePublicKeyAndNoSecret() {
        assertThat(image())
                .containsSequence(DevelopmentKeys.ALICE.validator().publicKey().toBytes());
        assertThat(HexFormat.of().formatHex(image()))
                .doesNotContain(HexFormat.of()
                        .formatHex(DevelopmentKeys.ALICE.validator().seed()));
    }

    @Test
    void anImageCannotNameAClassOutsideTheCore() {
        String forged = new String(image(), StandardCharsets.ISO_8859_1)
                .replace(
                        stored("io.quorate.protocol.replica.Replica$CurrentState"), stored("java.lang.ProcessBuilder"));

        assertThatThrownBy(() -> images.read(forged.getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(ReplayException.class)
                .hasStackTraceContaining("ProcessBuilder is no part of a replica");
    }

    @Test
    void everyShortenedImageIsRefused() {
        byte[] image = image();
        for (int length = 0; length < image.length; length += 17) {
            byte[] cut = Arrays.copyOf(image, length);
            assertThatThrownBy(() -> images.read(cut)).isInstanceOf(ReplayException.class);
        }
    }

    private static String stored(String name) {
        try (Output output = new Output(100)) {
            output.writeAscii(name);
            return new String(output.toBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private byte[] image() {
        return images.write(
                        new Replica(new ReplicaConfig(genesis, new MempoolConfig(100, 1 << 20, 100)), ports, verifier))
                .orElseThrow();
    }
}
