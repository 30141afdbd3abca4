package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.node.health.NodeSigning;
import io.quorate.protocol.types.Epoch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Four organisations on a chain with secret keys and tokens, for tests that cause a problem and then follow the advice
 * that they get. The chain has a shared log, and a service that appends to it with its own token.
 */
public final class ProductionNetwork implements AutoCloseable {
    public static final String AS_OWNER = " --owner-key owner/owner.json --passphrase-file owner-passphrase";
    public static final String AS_OPERATOR = " --base-path data --passphrase-file passphrase";

    private static final Pattern PROPOSAL = Pattern.compile("(?m)^proposal (\\p{XDigit}{64})$");

    private final List<Machine> machines;

    public ProductionNetwork(Path directory) throws IOException, InterruptedException {
        machines = Machine.testnet(directory, 4, Machine.SHORT_EPOCHS);
        try {
            start();
        } catch (InterruptedException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    private void start() throws InterruptedException {
        machines.forEach(machine -> machine.start(Map.of("doppelganger-check", "false")));
        awaitBlocks();
        machine(1).succeed("token create shop --scope read --scope write:shop --prefix @orders --out " + token());
        pass("log share @orders --members validator-1,validator-2 --retention 30d");
        awaitNextEpoch();
        assertWorks();
    }

    /** The machine of validator-1 to validator-4. */
    public Machine machine(int number) {
        return machines.get(number - 1);
    }

    private Path token() {
        return machine(1).file("shop.token");
    }

    /** The first owner runs a command that makes a proposal, and others approve it until it is executed. */
    public void pass(String command) {
        String printed = machine(1).succeed(command + AS_OWNER);
        Matcher id = PROPOSAL.matcher(printed);
        assertThat(id.find()).as(printed).isTrue();
        for (int number = 2; !printed.contains("status:   executed"); number++) {
            printed = machine(number).succeed("proposal approve " + id.group(1) + AS_OWNER);
        }
    }

    /** Waits until the first node is in a later epoch than now. */
    public void awaitNextEpoch() throws InterruptedException {
        Epoch now = machine(1).node().head().epoch();
        Await.until(
                "the next epoch",
                this::toString,
                () -> machine(1).node().head().epoch().isAfter(now));
    }

    /** Waits until all four nodes have a block that none has now. */
    public void awaitBlocks() throws InterruptedException {
        long highest = machines.stream().mapToLong(Machine::height).max().orElseThrow();
        for (Machine machine : machines) {
            machine.awaitBlockAbove(highest);
        }
    }

    /** Checks what must outlast every remedy: all four validators sign, and the service appends to its log. */
    public void assertWorks() throws InterruptedException {
        for (Machine machine : machines) {
            Await.until(
                    machine.name() + " to sign",
                    this::toString,
                    () -> machine.node().node().health().signing() == NodeSigning.SIGNING);
        }
        machine(1).succeed("log append @orders one --rpc-token-file " + token());
        awaitBlocks();
        assertThat(machine(1).client().validators("name")).hasSize(4);
        machine(1).client().assertNobodyIsPunished();
    }

    @Override
    public void close() {
        machines.forEach(Machine::close);
    }

    @Override
    public String toString() {
        return machines.toString();
    }
}
