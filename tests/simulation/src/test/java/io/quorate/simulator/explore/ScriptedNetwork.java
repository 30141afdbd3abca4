package io.quorate.simulator.explore;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.simulator.check.Checker;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Replicas of four validators on a network whose script decides which messages arrive. Leaders are fixed. */
final class ScriptedNetwork {
    private static final ExplorerChain CHAIN = new ExplorerChain(Duration.ofHours(1), List.of(1L, 1L, 1L, 1L));
    private static final List<PeerId> PEERS =
            IntStream.range(0, 4).mapToObj(ExplorerReplica::peer).toList();
    private static final int MAX_STEPS = 20_000;
    private static final long BLOCKS_AFTER_HEALING = 3;

    /** The nodes that run. */
    final List<ExplorerReplica> replicas = new ArrayList<>();

    private final int suspect;
    private final Checker checker;
    private final Deque<Sent> queue = new ArrayDeque<>();
    private Script script = (from, to, message) -> false;

    /** Decides whether a message that is sent now will arrive. */
    interface Script {
        boolean reaches(int from, int to, Message message);
    }

    private record Sent(int from, ExplorerReplica to, Message message) {}

    /** Starts a node for each validator. The checker lets the suspect contradict itself. */
    ScriptedNetwork(int suspect) {
        this.suspect = suspect;
        this.checker = new Checker(
                CHAIN.genesis,
                4,
                validator -> validator != suspect,
                transaction -> true,
                transaction -> false,
                List.of());
        IntStream.range(0, 4).forEach(number -> start(number, number));
    }

    void follow(Script next) {
        script = next;
    }

    /** Starts a node, and connects it to those of the other validators. */
    void start(int number, int validator) {
        ExplorerReplica started = new ExplorerReplica(
                CHAIN,
                checker,
                number,
                validator,
                validator != suspect,
                PEERS,
                (from, to, message) -> enqueue(from, validator, to, message),
                certificate -> checker.certified(validator, certificate));
        replicas.add(started);
        connect(started);
    }

    void connect(ExplorerReplica one) {
        for (ExplorerReplica other : replicas) {
            if (one.validator != other.validator) {
                one.connect(other.number, other.validator);
                other.connect(one.number, one.validator);
            }
        }
    }

    private void enqueue(int from, int validator, Optional<PeerId> to, Message message) {
        for (ExplorerReplica other : replicas) {
            boolean isReceiver = to.isEmpty() || to.get().equals(ExplorerReplica.peer(other.number));
            if (isReceiver && other.validator != validator && script.reaches(from, other.number, message)) {
                queue.addLast(new Sent(from, other, message));
            }
        }
    }

    /**
     * Whether a message passes the partition of its view. A partition has a bit for the side of each node. Messages
     * of later views pass, and those without a view do not.
     */
    static boolean passes(int[] partitions, int from, int to, Message message) {
        Optional<Long> view = message instanceof Message.CertificateMessage certified
                ? Optional.of(certified.certificate().view().number())
                : message.carriedVote().map(vote -> vote.subject().view().number());
        return view.filter(number -> number > partitions.length
                        || (partitions[(int) (number - 1)] >> from & 1) == (partitions[(int) (number - 1)] >> to & 1))
                .isPresent();
    }

    /** Delivers the messages of each view, then fires its timers. A view that no node can leave stays open. */
    void playViews(int views, BooleanSupplier endsEarly) {
        BooleanSupplier goesOn = () -> !endsEarly.getAsBoolean()
                && replicas.stream().anyMatch(one -> one.round().view().number() <= views);
        for (int turn = 0; turn < 2 * views && goesOn.getAsBoolean(); turn++) {
            deliver(goesOn);
            if (!endsEarly.getAsBoolean()) {
                fire(Timer.ViewEnd.class);
                deliver(goesOn);
            }
        }
    }

    /** Runs until all honest nodes have some more final blocks. The script must let all messages pass. */
    void playHealed() {
        long target = checker.height() + BLOCKS_AFTER_HEALING;
        BooleanSupplier goesOn = () -> replicas.stream()
                .anyMatch(one -> one.validator != suspect && one.store.height().number() < target);
        for (int turn = 0; goesOn.getAsBoolean(); turn++) {
            if (turn > 100) {
                throw new Violation(Invariant.LIVENESS, "nothing becomes final after the partition has healed");
            }
            tick();
            deliver(goesOn);
            if (turn % 4 == 3) {
                fire(Timer.ViewEnd.class);

                deliver(goesOn);
            }
        }
    }

    /** Lets a quarter of a second pass, in which no view times out. */
    void tick() {
        for (ExplorerReplica one : replicas) {
            one.wait(Duration.ofMillis(250));
            one.fire(Timer.Tick.class);
            one.repair();
        }
    }

    private void fire(Class<? extends Timer> kind) {
        replicas.forEach(one -> one.fire(kind));
    }

    /** Delivers messages until there are none. Idle leaders propose at once, as long as {@code proposes} holds. */
    void deliver(BooleanSupplier proposes) {
        int steps = 0;
        do {
            while (!queue.isEmpty()) {
                Sent sent = queue.removeFirst();
                sent.to().receive(ExplorerReplica.peer(sent.from()), sent.message());
                if (++steps > MAX_STEPS) {
                    throw new Violation(Invariant.BOUNDED, "the nodes never stop sending messages");
                }
            }
            if (proposes.getAsBoolean()) {
                fire(Timer.Idle.class);
            }
        } while (!queue.isEmpty());
    }
}
