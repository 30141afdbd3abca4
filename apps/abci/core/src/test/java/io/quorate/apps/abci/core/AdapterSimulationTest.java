package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AttestedLog.Agreement;
import io.quorate.apps.abci.core.AttestedLog.Done;
import io.quorate.apps.abci.core.AttestedLog.StateAt;
import io.quorate.apps.abci.core.SimulatedCopy.Mishap;
import io.quorate.apps.abci.proto.AdapterProto.BatchPart;
import io.quorate.crypto.hash.Hash;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** adapter.md as a whole: whatever fails, the copies agree, and execute no transaction twice. */
class AdapterSimulationTest {
    @ParameterizedTest
    @EnumSource
    @Tag("nightly-searches")
    void aCopySurvivesAFailureAtEveryStepAndEveryWrite(Mishap mishap) {
        long points = runWithFailureAt(-1, mishap);
        assertThat(points).isGreaterThan(100);
        for (long point = 1; point <= points; point++) {
            long at = point;
            assertThatCode(() -> runWithFailureAt(at, mishap))
                    .as("point %d", at)
                    .doesNotThrowAnyException();
        }
    }

    /** Returns the number of points until the last block. */
    private static long runWithFailureAt(long point, Mishap mishap) {
        AdapterWorld world = new AdapterWorld(1, 3, AdapterWorld.GENESIS, 0);
        SimulatedCopy alice = world.copies.get(0);
        alice.crashAt = point;
        alice.mishap = mishap;
        world.settle();
        List<ByteString> parts = world.parts(AdapterWorld.large("around", 2));
        world.append(parts.get(0));
        world.appendBatch("reject");
        world.append(parts.get(0));
        alice.submit("ann#0", "ann#1", AdapterWorld.large("own", 2));
        world.copies.get(1).submit("other");
        world.run(400);
        world.append(parts.get(1));
        world.run(200);
        long points = alice.points;
        world.settle();
        assertThat(alice.application.executed()).doesNotHaveDuplicates().contains("around", "other");
        return points;
    }

    static LongStream seeds() {
        return LongStream.range(0, 10L * Integer.getInteger("sweep.depth", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("sweep")
    void copiesAgreeUnderRandomFailuresAndAHostileMember(long seed) {
        AdapterWorld world = new AdapterWorld(seed, 3, AdapterWorld.GENESIS, 5_000).settle();
        SplittableRandom random = world.random;
        // Only the node of this copy fails, so it must execute whatever it has admitted.
        SimulatedCopy steady = world.copies.get(0);
        Map<String, List<TxAdmission>> sent = new LinkedHashMap<>();
        for (int round = 0; round < 80; round++) {
            SimulatedCopy copy = world.copies.get(random.nextInt(3));
            String tx = (random.nextInt(10) == 0 ? "reject " : "tx ") + round;
            List<TxAdmission> answers = copy.submit(AdapterWorld.large(tx, random.nextInt(25) == 0 ? 3 : 1));
            copy.nodeFailures = random.nextInt(4) == 0 ? 0.4 : 0;
            if (copy == steady) {
                sent.put(tx, answers);
            } else if (random.nextInt(4) == 0) {
                copy.mishap = Mishap.values()[random.nextInt(Mishap.values().length)];
                copy.crashAt = copy.points + random.nextInt(1, 40);
            }
            attack(world);
            world.run(random.nextInt(200));
            assertThat(world.log.diverged.keySet()).isSubsetOf("dave");
        }
        world.copies.forEach(copy -> copy.nodeFailures = 0);
        world.run(5_000);
        world.log.attest(
                "dave",
                ((Done<Agreement>) world.log.agreement()).value().agreed().orElseThrow(),
                0);
        world.settle();

        List<String> executed = steady.application.executed();
        assertThat(executed).doesNotHaveDuplicates().anyMatch(sent::containsKey);
        sent.forEach((tx, answers) -> {
            assertThat(answers).hasSize(1);
            assertThat(executed.contains(tx))
                    .as(tx)
                    .isEqualTo(tx.startsWith("tx") && answers.get(0) instanceof TxAdmission.Checked);
        });
    }

    @Test
    void aMemberWhoKeepsItsWindowFullDelaysATransactionByAFewWindowsOfEntries() {
        AdapterWorld world = new AdapterWorld(1, 3, AdapterWorld.GENESIS, 0).settle();
        SimulatedCopy alice = world.copies.get(0);
        world.copies.forEach(copy -> copy.callMillis = 20);
        for (int number = 0; number < 10; number++) {
            String tx = "ann#" + number;
            int before = world.log.entries.size();
            alice.submit(tx);
            world.until(() -> {
                world.appendBatch();
                return alice.application.executed().contains(tx);
            });
            assertThat((long) world.log.entries.size() - before).isLessThan(4 * ModelLog.WINDOW);
        }
        assertThat(world.log.entries).hasSizeGreaterThan(4 * (int) ModelLog.WINDOW);
    }

    private static void attack(AdapterWorld world) {
        SplittableRandom random = world.random;
        byte[] noise = new byte[random.nextInt(20)];
        random.nextBytes(noise);
        switch (random.nextInt(6)) {
            case 0 -> world.append(ByteString.copyFrom(noise));
            case 1 -> world.appendBatch("reject");
            case 2 -> world.appendBatch("hostile " + random.nextLong());
            case 3 -> world.log.attest("dave", new StateAt(world.log.agreedIndex(), Hash.ZERO), 0);
            default -> {
                // It continues the newest batch, which may be another member's, with any number.
                ByteString newest =
                        world.log.entries.get(world.log.entries.size() - 1).data();
                world.append(BatchFormat.decodePart(newest).orElse(BatchPart.getDefaultInstance()).toBuilder()
                        .setNumber(random.nextInt(-1, 4))
                        .setCount(3)
                        .setData(ByteString.copyFrom(noise))
                        .build()
                        .toByteString());
            }
        }
    }
}
