package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Nodes that test classes share, because a node's start takes seconds of CPU time. They run until this Java virtual
 * machine ends. Tests use names of their own, and never stop these nodes.
 */
final class SharedNodes {
    private static Optional<TestNetwork> network = Optional.empty();
    private static Optional<DevNode> alone = Optional.empty();

    private SharedNodes() {}

    /** Alice, Bob and Charlie of the chain {@code local}, with at least one final block. */
    static synchronized TestNetwork local() throws IOException, InterruptedException {
        if (network.isEmpty()) {
            TestNetwork started = new TestNetwork(directory(), "local", ALICE, BOB, CHARLIE);
            network = Optional.of(started);
            started.startAll();
            for (Member member : started.members()) {
                started.awaitHeight(member, 1);
            }
        }
        return network.orElseThrow();
    }

    /** The only validator of the chain {@code dev}, with at least one final block. */
    static synchronized DevNode dev() throws IOException, InterruptedException {
        if (alone.isEmpty()) {
            alone = Optional.of(DevNode.start(directory()).atHeight(1));
        }
        return alone.orElseThrow();
    }

    /** Creates a directory that is deleted when this process ends, after its nodes have ended. */
    private static Path directory() throws IOException {
        Path directory = Files.createTempDirectory("quorate-nodes");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
        return directory;
    }

    private static synchronized void delete(Path directory) {
        network.ifPresent(TestNetwork::close);
        alone.ifPresent(DevNode::close);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
