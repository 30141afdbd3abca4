package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * client-rules.md: while a validator is isolated, the commands that are given it first move on to another node, and those
 * that are given only it say what is wrong.
 */
public final class CommandLoad implements BurstLoad {
    private static final int MAX_BREAKER_SECONDS = 120;

    private final TestNetwork network;
    private int isolations;

    public CommandLoad(TestNetwork network) {
        this.network = network;
    }

    @Override
    public void prepare() throws InterruptedException {
        try (ConcurrentClients threads = new ConcurrentClients()) {
            for (TestNode node : network.validators()) {
                threads.start(() -> {
                    succeed("instance register releaser --prefix release", node);
                    succeed("kv put colour old", node);
                });
            }
            threads.awaitAll();
        }
    }

    @Override
    public void whileIsolated(TestNode isolated, TestNode connected, ConcurrentClients threads) {
        int number = ++isolations;
        threads.start(() -> {
            String key = connected.name() + "/colour";
            Await.until(
                    "the isolated node to refuse a read",
                    isolated::toString,
                    () -> run("kv get " + key, isolated).err().contains("this node is stale"));
            CommandResult before = run("kv get " + key + " --consistency stale", isolated);

            checkFailover(key, number, isolated, connected);

            CommandResult after = run("kv get " + key + " --consistency stale", isolated);
            assertThat(after.out())
                    .isEqualTo(before.out())
                    .matches("old|new-\\d+")
                    .isNotEqualTo("new-" + number);
            assertThat(after.err()).contains("stale read, as of block ");
            assertThat(succeed("status", isolated)).containsPattern("[1-9]\\d* instances");
            assertThat(run("diagnose", isolated).out()).contains(connected.name());
        });
    }

    public void checkFailover(String key, int number, TestNode isolated, TestNode connected)
            throws IOException, InterruptedException {
        TestNode[] both = {isolated, connected};
        String value = "new-" + number;
        String id = Rpc.JSON
                .readTree(succeed("kv put " + key + " " + value + " --json", both))
                .path("txId")
                .asString();
        assertThat(succeed("kv get " + key, both)).isEqualTo(value);
        assertThat(succeed("kv get " + key + " --consistency linearizable", both))
                .isEqualTo(value);
        // The put may share its transaction with appends that another load repeats.
        assertThat(succeed("tx " + id, both))
                .containsPattern("^EXECUTED: .*succeeded.* in block ")
                .contains(value);
        String other = "tx " + "00".repeat(32);
        assertThat(Stream.of(" --expiry " + (System.currentTimeMillis() + 1_800_000), " --expiry 1", "")
                        .map(expiry -> run(other + expiry, both).status()))
                .as("pending, expired, unknown")
                .containsExactly(3, 4, 5);
        String topic = connected.name() + "/release-" + number;
        String vote = "vote --instance " + connected.name() + "/releaser --decision " + topic
                + " --value yes --total-instances 1";
        // The writes of other loads fail at the isolated node, which opens its circuit breaker for 30 s. The command
        // does not fail over while it is open.
        CommandResult voted = run(vote, both);
        for (int seconds = 0;
                seconds < MAX_BREAKER_SECONDS && voted.err().contains("circuit breaker open");
                seconds++) {
            TimeUnit.SECONDS.sleep(1);
            voted = run(vote, both);
        }
        Cli.output(vote, voted);
        succeed(
                "gate " + topic + " --any-rules --expect yes --timeout 2m --chain "
                        + network.files().genesis(),
                both);
    }

    private CommandResult run(String line, TestNode... order) {
        return CommandResult.of(TestNetwork.with(List.of(line.split(" ")), network.rpcOptions(List.of(order)))
                .toArray(String[]::new));
    }

    private String succeed(String line, TestNode... order) {
        return Cli.output(line, run(line, order));
    }

    @Override
    public String check(List<NodeReader> nodes, long height) {
        return "Isolated validators from which the commands have moved on: " + isolations + ".";
    }
}
