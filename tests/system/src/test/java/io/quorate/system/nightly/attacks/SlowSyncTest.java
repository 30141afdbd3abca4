package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.SlowDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Scheduling. Dave starts late on a chain under load, and his disk may be slow. The others do not need his vote. */
@EnabledOnOs(OS.LINUX)
class SlowSyncTest {
    /** With the period, this is more than a hundred writes for each slow sync. */
    private static final int WRITES_PER_PERIOD = 30;

    private static final long PERIOD_MILLIS = 50;
    private static final int MAX_PENDING = 600;
    private static final int MISSED_WRITES = 5_000;

    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong done = new AtomicLong();
    private final Semaphore room = new Semaphore(MAX_PENDING);

    @ParameterizedTest(name = "a sync takes {0} ms")
    @ValueSource(ints = {0, 200})
    void aValidatorCatchesUpUnderLoad(int syncMillis, @TempDir Path directory) throws Exception {
        SlowDisk disk = new SlowDisk(directory, Duration.ofMillis(syncMillis));
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                        .validators("alice", "bob", "charlie", "dave")
                        .absent("dave")
                        .production()
                        .genesis(json -> json.put("delta", "250ms").put("blockInterval", "1s"))
                        .start();
                MemberProcess dave = new MemberProcess(cluster, "dave");
                ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor()) {
            ClusterNode alice = cluster.node("alice");
            var _ = load.scheduleAtFixedRate(() -> write(alice), 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
            cluster.await("the first writes", () -> done.get() > MISSED_WRITES);
            long missed = alice.head().height().number();
            disk.begin();
            dave.start(disk.environment());
            long began = System.nanoTime();

            Rpc client = dave.client();
            client.awaitHeight(missed);
            client.awaitStatus("/ready", 200);
            cluster.await("a block of dave", () -> alice.head().proposer().number() == 3);

            System.out.printf(
                    "syncs of %d ms: dave has caught up and proposed after %d s, and %d writes%n",
                    syncMillis, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began), done.get());
            assertThat(done.get()).as("the load has gone on").isGreaterThan(MISSED_WRITES + MAX_PENDING);
            disk.end();
        }
    }

    private void write(ClusterNode node) {
        for (int i = 0; i < WRITES_PER_PERIOD && room.tryAcquire(); i++) {
            var _ = node.write("key-" + sent.incrementAndGet() % 1_000, "value").whenComplete((written, refusal) -> {
                room.release();
                done.addAndGet(refusal == null ? 1 : 0);
            });
        }
    }
}
