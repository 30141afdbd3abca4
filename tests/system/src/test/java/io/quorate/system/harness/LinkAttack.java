package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeKeys;
import io.quorate.protocol.types.Genesis;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Shell;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;

/** Runs a {@link LinkAttacker} in place of a validator's node, and checks what the honest validators make of it. */
public final class LinkAttack implements AutoCloseable {
    private final TestNetwork network;
    private final TestNode hijacked;
    private final List<TestNode> honest;
    private final boolean withholds;
    private final Duration writeBound;
    private final NodeProcess process;

    /** Starts the attacker on the machine of a validator that is down. */
    LinkAttack(TestNetwork network, TestNode hijacked, NodeFault.Kind kind) throws IOException {
        this.network = network;
        this.hijacked = hijacked;
        this.honest =
                network.validators().stream().filter(node -> node != hijacked).toList();
        this.withholds = kind != NodeFault.Kind.FLOOD;
        this.writeBound = writeBound(GenesisFile.read(network.files().genesis()));
        List<String> command = new ArrayList<>(hijacked.host().launcher());
        command.addAll(List.of(ChildJava.PROGRAM, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1g"));
        command.addAll(List.of("-cp", Shell.classPath(), LinkAttacker.class.getName()));
        command.add(network.files().genesis().toString());
        command.add(NodeKeys.directory(hijacked.basePath()).toString());
        command.add(network.files().passphrase(hijacked.name()).toString());
        command.add(kind.name());
        network.nodes().stream()
                .filter(node -> !node.plan().member().equals(hijacked.name()) && !hasSentry(node))
                .forEach(node -> command.add(node.address()));
        this.process = NodeProcess.startCommand(network.files().directory(), "attacker-" + System.nanoTime(), command);
    }

    /** Far less than the guaranteed bound: the write's own views, a faulty leader's view, the search for its block, and the answer. */
    private Duration writeBound(Genesis genesis) {
        int others = network.validators().size() - 1;
        int megabits = honest.stream()
                .flatMap(node -> node.plan().line().stream())
                .mapToInt(NodePlan.Line::uplinkMegabits)
                .min()
                .orElse(Integer.MAX_VALUE);
        // network.md, How long an answer waits.
        Duration answer = Duration.of(6L * others * 8 * genesis.limits().bytes() / megabits, ChronoUnit.MICROS);
        return genesis.delta().multipliedBy(6 + 7 + 4).plus(answer);
    }

    private boolean hasSentry(TestNode validator) {
        return network.nodes().stream().anyMatch(node -> node.plan().isSentryOf(validator.plan()));
    }

    /** Waits until the attack has taken place, and for some more seconds. Then checks it, and returns a summary. */
    String outlast(AnsweredWrites puts, int seconds) throws InterruptedException {
        awaitLine(LinkAttacker.FLOODING);
        long from = honest.get(0).height();
        AnsweredWrites.Period period = puts.beginPeriod(writeBound);
        if (withholds) {
            awaitLine(LinkAttacker.WITHHELD);
        }
        TimeUnit.SECONDS.sleep(seconds);
        puts.awaitThrough(honest);
        String writes = period.check(honest);
        long to = honest.get(0).height();
        checkTurns(honest.get(0), honest, from, to);
        Await.until("a finding that names the flood", honest::toString, () -> namesFlood(honest, hijacked.name()));
        return writes + " Each honest validator has proposed its share of " + (to - from)
                + " blocks, and a finding names the flood of " + hijacked.name() + ".";
    }

    private void awaitLine(String line) throws InterruptedException {
        Await.until("the attacker's report \"" + line + "\"", process::toString, () -> {
            assertThat(process.isAlive()).as(process::toString).isTrue();
            return process.out().contains(line);
        });
    }

    /**
     * Applies the rule by which a validator loses reputation to the blocks after one height, up to another (validators.md). The
     * chain itself applies it only at the end of an epoch.
     */
    public static void checkTurns(NodeReader archive, List<? extends NodeReader> honest, long from, long to)
            throws InterruptedException {
        List<String> names = archive.read("consensus.validators", Map.of())
                .required("validators")
                .findValuesAsString("name");
        List<String> proposers = archive
                .readAll(
                        "chain.block",
                        LongStream.rangeClosed(from + 1, to)
                                .mapToObj(height -> Map.of("height", height, "limit", 1))
                                .toList())
                .stream()
                .map(block -> names.get(block.required("proposer").asInt()))
                .toList();
        for (NodeReader node : honest) {
            assertThat(2L
                            * names.size()
                            * proposers.stream().filter(node.name()::equals).count())
                    .as("%s must propose half of its share of the blocks of %s", node.name(), proposers)
                    .isGreaterThanOrEqualTo(proposers.size());
        }
    }

    /** Returns whether a node reports that a member has exceeded its share of gossip. */
    public static boolean namesFlood(List<? extends NodeReader> nodes, String member) throws InterruptedException {
        for (NodeReader node : nodes) {
            for (JsonNode finding : node.read("consensus.health", Map.of()).required("findings")) {
                if (finding.path("text").asString().matches(member + " exceeded its share of .*gossip.*")) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public void close() {
        process.close();
    }
}
