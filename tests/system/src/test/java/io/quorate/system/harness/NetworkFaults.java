package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.system.ProcessUsage;
import io.quorate.system.harness.NodeFault.Kind;
import io.quorate.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Causes faults in a {@link TestNetwork}, and ends them. */
public final class NetworkFaults implements AutoCloseable {
    private final TestNetwork network;
    private final Consumer<String> report;
    private final Optional<LoopDisks> disks;
    private Optional<LinkAttack> attack = Optional.empty();

    /** Call this before the nodes start. If they are to lose power, it moves their base paths to disks that can. */
    NetworkFaults(TestNetwork network, Consumer<String> report) throws IOException, InterruptedException {
        this.network = network;
        this.report = report;
        this.disks = network.manifest().faults().has(Kind.POWER_LOSS)
                ? Optional.of(LoopDisks.create(network.files().directory()))
                : Optional.empty();
        if (disks.isPresent()) {
            for (TestNode node : network.nodes()) {
                disks.get().moveToNewDisk(node.basePath());
            }
        }
    }

    void begin(NodeFault fault) throws IOException, InterruptedException {
        List<TestNode> victims = network.nodes(fault.nodes());
        if (fault.kind() == Kind.LOSE_DATABASE) {
            for (TestNode other : network.nodes()) {
                if (!victims.contains(other)) {
                    other.rpc().awaitResult("node.snapshot", Map.of());
                }
            }
        }
        switch (fault.kind()) {
            case KILL, KILL_TWICE, LOSE_DATABASE -> kill(victims);
            case STOP, UPGRADE -> {
                for (TestNode node : victims) {
                    node.stop();
                    network.checkJournal(node);
                }
            }
            case PAUSE -> signal(victims, "STOP");
            case PARTITION -> network.links().orElseThrow().separate(fault.nodes());
            case POWER_LOSS -> cutPower();
            case FLOOD, FLOOD_AND_WITHHOLD, FLOOD_AND_WITHHOLD_PARENTS -> {
                victims.get(0).stop();
                attack = Optional.of(new LinkAttack(network, victims.get(0), fault.kind()));
            }
        }
    }

    /** Returns when the nodes answer RPC again. They may not have caught up yet. */
    void end(NodeFault fault, FaultSchedule.Step step) throws IOException, InterruptedException {
        List<TestNode> victims = network.nodes(fault.nodes());
        switch (fault.kind()) {
            case KILL, STOP, POWER_LOSS -> restart(victims);
            case FLOOD, FLOOD_AND_WITHHOLD, FLOOD_AND_WITHHOLD_PARENTS -> {
                attack.orElseThrow().close();
                attack = Optional.empty();
                restart(victims);
            }
            case KILL_TWICE -> {
                for (TestNode node : victims) {
                    node.start();
                }
                TimeUnit.MILLISECONDS.sleep(step.secondKillMillis());
                kill(victims);
                restart(victims);
            }
            case LOSE_DATABASE -> restartFromSnapshot(victims.get(0));
            case UPGRADE -> {
                victims.get(0).use(network.release(network.manifest().upgrade().orElseThrow()));
                restart(victims);
            }
            case PAUSE -> signal(victims, "CONT");
            case PARTITION -> network.links().orElseThrow().separate(List.of());
        }
    }

    /** The attack that is under way. */
    Optional<LinkAttack> attack() {
        return attack;
    }

    private void kill(List<TestNode> victims) throws IOException, InterruptedException {
        for (TestNode node : victims) {
            node.kill();
        }
        for (TestNode node : victims) {
            network.checkJournal(node);
        }
    }

    private void restart(List<TestNode> victims) throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (TestNode node : victims) {
            node.start();
        }
        try (ConcurrentClients threads = new ConcurrentClients()) {
            victims.forEach(node -> threads.start(() -> {
                node.read("consensus.health", Map.of());
                report.accept(String.format(
                        Locale.ROOT,
                        "  %s answers RPC %.1f s after its start, and has used %.1f CPU seconds.",
                        node.name(),
                        (System.nanoTime() - start) / 1e9,
                        ProcessUsage.cpuWithChildren(node.process().pid()).toMillis() / 1e3));
            }));
            threads.awaitAll();
        }
    }

    private void restartFromSnapshot(TestNode node) throws IOException, InterruptedException {
        run("rm", "-r", node.basePath().resolve("db").toString());
        node.set("sync", "snapshot");
        restart(List.of(node));
        node.awaitReady();
        checkStartedFromSnapshot(node);
    }

    /** A node that gets no snapshot falls back to executing all blocks. */
    public static void checkStartedFromSnapshot(TestNode node) throws InterruptedException {
        assertThat(node.oldestHeight())
                .as("the oldest block after a start from a snapshot: %s", node)
                .isGreaterThan(1);
    }

    private void cutPower() throws IOException, InterruptedException {
        for (TestNode node : network.nodes()) {
            node.checkAlive();
            node.checkOutput();
            writeControlFile(node);
        }
        disks.orElseThrow().cutPower();
        // Until they are killed, the nodes report their failing disks, and may stop by themselves.
        network.nodes().forEach(TestNode::close);
        disks.orElseThrow().remount();
        for (TestNode node : network.nodes()) {
            node.excuseOutput();
            checkControlFileIsLost(node);
            network.checkJournal(node);
        }
    }

    /** Writes a file that is never synced. Its loss shows that the disk has really discarded data. */
    public static void writeControlFile(TestNode node) throws IOException {
        Files.writeString(controlFile(node), "never synced");
    }

    public static void checkControlFileIsLost(TestNode node) throws IOException {
        // The sync of another file may have made the name durable, but not the content.
        long kept = Files.exists(controlFile(node)) ? Files.size(controlFile(node)) : 0;
        Files.deleteIfExists(controlFile(node));
        assertThat(kept)
                .as("the unsynced bytes that the disk of %s has kept", node.name())
                .isZero();
    }

    private static Path controlFile(TestNode node) {
        return node.basePath().resolve("unsynced");
    }

    private void signal(List<TestNode> victims, String signal) throws IOException, InterruptedException {
        for (TestNode node : victims) {
            node.checkAlive();
            run("sh", "-c", "kill -s " + signal + " " + node.process().pid());
        }
    }

    private void run(String... command) throws IOException, InterruptedException {
        Programs.Ran ran = Programs.run(network.files().directory(), "", List.of(command));
        assertThat(ran.status()).as("%s: %s", List.of(command), ran).isZero();
    }

    @Override
    public void close() {
        attack.ifPresent(LinkAttack::close);
        disks.ifPresent(LoopDisks::close);
    }
}
