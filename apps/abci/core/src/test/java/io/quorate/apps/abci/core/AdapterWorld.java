package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AbciProto.InitChainRequest;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Adapters on one log in virtual time. The seed decides all delays. */
final class AdapterWorld {
    static final InitChainRequest GENESIS =
            InitChainRequest.newBuilder().setChainId("test").setInitialHeight(1).build();

    final SplittableRandom random;
    final ModelLog log = new ModelLog();
    final List<SimulatedCopy> copies = new ArrayList<>();
    long now;

    private final NavigableMap<Long, List<Runnable>> agenda = new TreeMap<>();

    /** With three copies, the test acts as the fourth member, dave. */
    AdapterWorld(long seed, int count, InitChainRequest genesis, long idleMillis) {
        random = new SplittableRandom(seed);
        for (String name : ModelLog.MEMBERS.subList(0, count)) {
            copies.add(new SimulatedCopy(this, name, new AdapterSettings(genesis, ByteString.EMPTY, idleMillis)));
        }
        copies.forEach(SimulatedCopy::connectLater);
    }

    void after(long millis, Runnable task) {
        agenda.computeIfAbsent(now + millis, time -> new ArrayList<>()).add(task);
    }

    void run(long millis) {
        long end = now + millis;
        while (agenda.floorKey(end) != null) {
            now = agenda.firstKey();
            agenda.remove(now).forEach(Runnable::run);
        }
        now = end;
    }

    void until(BooleanSupplier condition) {
        for (long end = now + 120_000; !condition.getAsBoolean(); run(1)) {
            if (now > end) {
                throw new AssertionError("no progress: "
                        + copies.stream()
                                .map(copy -> copy.adapter.status().findings())
                                .toList());
            }
        }
    }

    /**
     * Runs until every copy is healthy and has nothing left to do, and checks that they agree with all they announced.
     */
    AdapterWorld settle() {
        until(() -> copies.stream()
                .map(copy -> copy.adapter.status())
                .allMatch(status ->
                        status.findings().isEmpty() && status.pooled() == 0 && status.agreed() == log.entries.size()));
        SimulatedCopy first = copies.get(0);
        for (SimulatedCopy copy : copies) {
            assertThat(copy.application.blocks).isEqualTo(first.application.blocks);
            for (AbciBlock block : copy.announced) {
                assertThat(first.store
                                .block(block.getAfter().getHeight())
                                .orElseThrow()
                                .getAfter())
                        .isEqualTo(block.getAfter());
            }
        }
        return this;
    }

    /** Appends as dave, if his window has room, and returns the log's newest index. */
    long append(ByteString data) {
        log.append("dave", "hostile " + random.nextLong(), data, now);
        return log.entries.size();
    }

    long appendBatch(String... txs) {
        parts(txs).forEach(this::append);
        return log.entries.size();
    }

    List<ByteString> parts(String... txs) {
        return BatchFormat.encode(
                random.nextLong(), Stream.of(txs).map(ByteString::copyFromUtf8).toList());
    }

    /** A transaction that needs this many parts. */
    static String large(String text, int parts) {
        return text + " ".repeat((parts - 1) * BatchFormat.PART_BYTES);
    }
}
