package io.quorate.network.limits;

import static io.quorate.network.limits.TestClocks.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.ResourceScope.Level;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
    private static final ResourceScope BOB = host("bob", 0);
    private static final ResourceScope EVE = host("eve", 0);

    private final BlockingQueue<String> ran = new LinkedBlockingQueue<>();
    private final List<String> dropped = new ArrayList<>();
    private final Capacity room = new Capacity(Limit.of(Level.NODE, 3));
    private volatile boolean eveWaits = true;
    private final Scheduler<Slice> queue = new Scheduler<>(scope -> eveWaits && scope.equals(EVE) ? 1_000_000 : 0);
    private final WorkerPool pool = new WorkerPool("test", 1, queue);

    @AfterEach
    void close() {
        pool.close();
    }

    private void add(ResourceScope scope, String name) {
        queue.add(new Scheduler.Task<>(scope, room, 1, () -> () -> ran.add(name), () -> dropped.add(name)));
    }

    private String next() throws InterruptedException {
        return ran.poll(1, TimeUnit.MINUTES);
    }

    @Test
    void theTasksOfAScopeInDebtTakeNeitherTheThreadNorTheRoomOfOthers() throws InterruptedException {
        IntStream.rangeClosed(1, 4).forEach(i -> add(EVE, "e" + i));
        add(BOB, "b1");

        assertThat(next()).isEqualTo("b1");
        assertThat(dropped).containsExactly("e4", "e1");

        eveWaits = false;
        assertThat(List.of(next(), next())).containsExactly("e2", "e3");
        assertThat(room.used()).isZero();
    }

    @Test
    void aTaskThatFailsDoesNotEndItsThread() throws InterruptedException {
        Slice failing = () -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> ran.add(failure.getMessage()));
            throw new IllegalStateException("reported");
        };
        queue.add(new Scheduler.Task<>(BOB, room, 1, failing, () -> {}));
        add(BOB, "b1");

        assertThat(List.of(next(), next())).containsExactly("reported", "b1");
    }

    @Test
    void aClosedPoolDropsNewTasks() {
        pool.close();

        add(BOB, "b1");

        assertThat(dropped).containsExactly("b1");
        assertThat(room.used()).isZero();
    }
}
