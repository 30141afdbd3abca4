package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.Agreement;
import io.quorate.apps.abci.core.AttestedLog.Failed;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.core.AttestedLog.Reply;
import io.quorate.apps.abci.core.AttestedLog.StateAt;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One member's adapter, application and operator in an {@link AdapterWorld}. */
final class SimulatedCopy {
    enum Mishap {
        /** The application lives on. */
        ADAPTER_KILLED,
        APPLICATION_KILLED,
        /** The application returns with any older state, or with none. */
        APPLICATION_RESTORED,
        /** Both processes live on. */
        SOCKET_CLOSED,
        POWER_CUT
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    final String name;
    final ModelApplication application = new ModelApplication();
    /** All blocks that users were told of. */
    final List<AbciBlock> announced = new ArrayList<>();

    ModelAdapterStore store = new ModelAdapterStore(this::crashPoint);
    AdapterSettings settings;
    Adapter adapter;
    /** Counts the adapter's steps, writes and calls. */
    long points;

    long crashAt = -1;
    Mishap mishap = Mishap.ADAPTER_KILLED;
    /** The share of requests to the node that fail, half of them although they take effect. */
    double nodeFailures;

    int callMillis = 2;
    int dropped;
    int appendCalls;

    /** Whether the node executes the appends of one request in the reverse order. */
    boolean reordersAppends;

    private final AdapterWorld world;
    private int session;

    SimulatedCopy(AdapterWorld world, String name, AdapterSettings settings) {
        this.world = world;
        this.name = name;
        this.settings = settings;
        this.adapter = new Adapter(settings, store);
    }

    List<Code> findings() {
        return adapter.status().findings().stream().map(AdapterFinding::code).toList();
    }

    /** Returns a list that gets the answers. */
    List<TxAdmission> submit(String... txs) {
        List<TxAdmission> answers = new ArrayList<>();
        for (String tx : txs) {
            step(() -> adapter.submit(ByteString.copyFromUtf8(tx), true, answers::add));
        }
        return answers;
    }

    void suffer(Mishap what) {
        int blocks = application.blocks.size();
        switch (what) {
            case APPLICATION_KILLED -> restartApplication(blocks);
            case APPLICATION_RESTORED -> restartApplication(world.random.nextInt(blocks + 1));
            case SOCKET_CLOSED -> {
                // An idle connection to a live process on the same machine does not close.
                if (!findings().contains(Code.RESTART_REQUIRED)) {
                    connectLater();
                    step(() -> adapter.lost("closed", false));
                }
            }
            case ADAPTER_KILLED, POWER_CUT -> {
                if (what == Mishap.POWER_CUT) {
                    store.cutPower(world.random);
                    application.restart(blocks);
                }
                adapter = new Adapter(settings, store);
                connectLater();
            }
        }
    }

    void restartApplication(int blocks) {
        application.restart(blocks);
        connectLater();
        step(() -> adapter.lost("closed", world.random.nextBoolean()));
    }

    void connectLater() {
        Surroundings next = new Surroundings(++session);
        next.after(100, () -> {
            adapter.connected(next);
            if (findings().contains(Code.RESTART_REQUIRED)) {
                next.later(300, () -> suffer(Mishap.APPLICATION_KILLED));
            }
        });
    }

    private void step(Runnable task) {
        try {
            task.run();
            crashPoint();
        } catch (Killed e) {
            suffer(mishap);
        }
    }

    private void crashPoint() {
        if (++points == crashAt) {
            if (mishap == Mishap.ADAPTER_KILLED || mishap == Mishap.POWER_CUT) {
                throw new Killed();
            }
            world.after(world.random.nextInt(3), () -> suffer(mishap));
        }
    }

    private final class Surroundings implements AdapterEffects, AttestedLog {
        private final int number;
        private final Map<AbciConnection, Long> busyUntil = new EnumMap<>(AbciConnection.class);

        Surroundings(int number) {
            this.number = number;
        }

        void later(long millis, Runnable task) {
            world.after(millis, () -> {
                if (session == number) {
                    task.run();
                }
            });
        }

        @Override
        public void after(long millis, Runnable then) {
            later(
                    millis,
                    () -> step(() -> {
                        crashPoint();
                        then.run();
                    }));
        }

        @Override
        public void call(AbciConnection connection, AbciRequest request, Consumer<AbciResponse> then) {
            crashPoint();
            long at = Math.max(world.now, busyUntil.getOrDefault(connection, 0L))
                    + world.random.nextInt(callMillis / 2, callMillis + 1);
            busyUntil.put(connection, at);
            later(
                    at - world.now,
                    () -> application
                            .call(request)
                            .ifPresentOrElse(
                                    response -> after(1, () -> then.accept(response)),
                                    () -> suffer(Mishap.SOCKET_CLOSED)));
        }

        /** A request that has left takes effect whatever becomes of its sender, and perhaps after its timeout. */
        private <T> void request(Supplier<Reply<T>> effect, Consumer<Reply<T>> then) {
            if (world.random.nextDouble() < nodeFailures) {
                if (world.random.nextBoolean()) {
                    world.after(world.random.nextInt(2_000), effect::get);
                }
                after(20, () -> then.accept(new Failed<>("", "no answer")));
                return;
            }
            world.after(world.random.nextInt(5, 30), () -> {
                Reply<T> reply = effect.get();
                after(world.random.nextInt(30), () -> then.accept(reply));
            });
        }

        @Override
        public void read(long from, int limit, Consumer<Reply<List<FinalEntry>>> then) {
            request(() -> world.log.read(from, limit), then);
        }

        @Override
        public void agreement(Consumer<Reply<Agreement>> then) {
            request(world.log::agreement, then);
        }

        @Override
        public void append(List<NewEntry> entries, Consumer<Reply<List<Long>>> then) {
            appendCalls++;
            assertThat(entries).allMatch(entry -> entry.data().size() < 58 << 10);
            assertThat(entries.stream()
                            .mapToInt(entry -> 2 * entry.data().size() + 200)
                            .sum())
                    .isLessThan(1 << 20);
            request(() -> appendAll(entries), then);
        }

        private Reply<List<Long>> appendAll(List<NewEntry> entries) {
            List<Long> indexes = new ArrayList<>();
            List<NewEntry> ordered = new ArrayList<>(entries);
            if (reordersAppends) {
                Collections.reverse(ordered);
            }
            ordered.forEach(entry -> world.log.append(name, entry.id(), entry.data(), world.now));
            for (NewEntry entry : entries) {
                Reply<Long> reply = world.log.append(name, entry.id(), entry.data(), world.now);
                if (reply instanceof Failed<Long> failed) {
                    return indexes.isEmpty() ? new Failed<>(failed.code(), failed.message()) : new Done<>(indexes);
                }
                indexes.add(((Done<Long>) reply).value());
            }
            return new Done<>(indexes);
        }

        @Override
        public void attest(StateAt state, int skips, Consumer<Reply<String>> then) {
            request(() -> world.log.attest(name, state, skips), then);
        }

        @Override
        public AttestedLog log() {
            return this;
        }

        @Override
        public long wallMillis() {
            return world.now;
        }

        @Override
        public long steadyMillis() {
            return world.now - 1_000_000;
        }

        @Override
        public long random() {
            return world.random.nextLong();
        }

        @Override
        public void committed(AbciBlock block) {
            announced.add(block);
        }

        @Override
        public void followed(EntryRecord entry) {}

        @Override
        public void dropped(int count, String reason) {
            dropped += count;
        }
    }
}
