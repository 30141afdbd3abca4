package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.members.Members;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.node.config.KeySource;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.rpc.JsonRpc;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clean stop logs no error and no false warning, whatever is under way. */
class StoppingNodeTest {
    @TempDir
    Path directory;

    /** A call that the stop has aborted still ends, for example at its timeout, and may then read. */
    @Test
    void aCallThatOutlivesTheStoreLogsNoError() throws Exception {
        try (InProcessCluster cluster =
                        InProcessCluster.in(directory).validators("alice").start();
                LogCapture log = new LogCapture(JsonRpc.class.getName())) {
            Node node = cluster.node("alice").node();
            ReadableState latest = node.blocks().state();
            ReadableState fixed = node.parts.storage.store.snapshot();
            BlockId last = node.consensus().head().id();
            cluster.stop("alice");

            Stream.<ThrowingCallable>of(
                            () -> new Members(latest).sender(node.nodeKey().publicKey()),
                            () -> new Members(fixed).sender(node.nodeKey().publicKey()),
                            node.parts.storage.store::snapshot,
                            () -> node.parts.storage.store.heightOf(last))
                    .map(read -> JsonRpc.internal(catchThrowable(read)))
                    .forEach(error -> assertThat(error.code()).isEqualTo(ErrorCode.STORAGE_FAILED));
            assertThat(log.lines()).isEmpty();
        }
    }

    /** They would otherwise miss the other validators, and warn that the chain halts. */
    @Test
    void thePeriodicChecksEndBeforeThePeersAreDisconnected() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("alice").prepare()) {
            NodeConfig config = cluster.config("alice", Map.of());
            Set<Thread> others = Thread.getAllStackTraces().keySet();
            List<Thread> checkers = new ArrayList<>();
            List<Boolean> ended = new ArrayList<>();
            try (Resources resources = new Resources()) {
                // This runs right after the network has started, so what it adds is closed right before the network.
                Executor start = consensus -> {
                    resources.add(() -> ended.add(checkers.getFirst().join(Duration.ofMinutes(1))));
                    consensus.run();
                };
                KeySource keys = KeySource.of(config, Map.of(), TestKeyCost.CHEAP);
                new Wiring(config, keys::get, start, (_, _) -> {}, resources);
                Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().equals("events") && !others.contains(thread))
                        .forEach(checkers::add);
            }
            assertThat(checkers).hasSize(1);
            assertThat(ended).containsExactly(true);
        }
    }
}
