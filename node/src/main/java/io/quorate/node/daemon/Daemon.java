package io.quorate.node.daemon;

import io.quorate.node.config.KeySource;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.runtime.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node as a process, until a signal ends it or the node stops by itself. */
public final class Daemon {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** A clean stop writes the recent state, which takes some seconds if the node has much memory. */
    private static final long STOP_SECONDS = 25;

    private static final long STOP_SECONDS_WHILE_STARTING = 5;

    private Daemon() {}

    /**
     * Starts the node and its servers. Returns when they have stopped cleanly, after a signal or at the configured halt
     * height.
     *
     * @param keys reads or generates the keys; called once the base path is locked
     * @param reloadConfig reads the settings again; called at a {@link ReloadSignal}
     * @throws OperatorException if the node can't start or fails
     */
    public static void run(NodeConfig config, KeySource keys, Supplier<NodeConfig> reloadConfig)
            throws InterruptedException {
        CountDownLatch stopped = new CountDownLatch(1);
        AtomicInteger status = new AtomicInteger();
        RunningNode running = new RunningNode();
        AtomicBoolean stopping = new AtomicBoolean();
        Thread main = Thread.currentThread();
        // Installed first, since a signal may also interrupt the start.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> stop(main, stopping, stopped, status, running), "shutdown"));
        ReloadSignal.handleWith(() -> reload(reloadConfig, running));
        try {
            Optional<ElasticHeap> heap = ElasticHeap.find();
            // Collections are cheap while the heap is nearly empty. Otherwise unlocking the keys would cause several.
            heap.ifPresent(ElasticHeap::reset);
            Servers servers = Servers.start(config, keys);
            Rehearsal.start();
            while (serve(servers, heap, running, stopping, status)) {
                servers = servers.restart(config);
            }
        } catch (InterruptedException e) {
            LOG.info("stopping");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (RuntimeException | LinkageError e) {
            if (!stopping.get() || running.isStarted()) {
                throw e;
            }
            LOG.info("stopping during startup");
        } finally {
            if (config.storage().temporary()) {
                delete(config.storage().basePath());
            }
            LogQueue.flushAll(); // the shutdown hook may end the process right after countDown
            stopped.countDown();
        }
    }

    /** Waits until the node ends, and closes it. Returns whether it is to start again, from a snapshot. */
    private static boolean serve(
            Servers servers,
            Optional<ElasticHeap> heap,
            RunningNode running,
            AtomicBoolean stopping,
            AtomicInteger status)
            throws InterruptedException, ExecutionException {
        try (servers) {
            Node node = servers.node();
            running.started(node, servers.plugins());
            BackgroundPriority.apply();
            heap.ifPresent(elastic -> ElasticMemory.start(node, elastic));
            if (stopping.get()) {
                Thread.currentThread().interrupt(); // a library may have swallowed the interrupt during the start
            }
            Object ending = CompletableFuture.anyOf(node.failure(), node.halted(), node.restored())
                    .get();
            if (ending instanceof Throwable cause) {
                status.set(1); // stays 1 even if a signal arrives during the shutdown
                throw OperatorException.failure("the node stopped: " + cause.getMessage(), cause);
            }
            if (node.halted().isDone()) {
                LOG.info(
                        "stopping at the configured height {}; a quorum has this block",
                        node.halted().get());
                return false;
            }
            LOG.info("restarting from the snapshot of block {}; the signing journal is kept", ending);
            running.restarting();
        }
        return !stopping.get();
    }

    /**
     * Applies the settings that can change while the node runs: log levels, reserved peers and those of the plugins.
     * If any setting is wrong, none changes (install.md, Changing settings while it runs).
     */
    private static synchronized void reload(Supplier<NodeConfig> reloadConfig, RunningNode running) {
        List<NodePlugin> plugins = running.awaitFirstStart(); // a signal during the start waits here
        try {
            NodeConfig fresh = reloadConfig.get();
            List<Runnable> changes =
                    plugins.stream().map(plugin -> plugin.prepareReload(fresh)).toList();
            running.reserve(fresh.network().reserved());
            LogLevels.apply(fresh.log());
            changes.forEach(Runnable::run);
            LOG.info(
                    "reloaded the settings: log level {}{}, {} reserved nodes",
                    fresh.log().level(),
                    fresh.log().targets().isEmpty() ? "" : " and " + fresh.log().targets(),
                    fresh.network().reserved().size());
        } catch (OperatorException e) {
            LOG.warn("reload failed, settings unchanged: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("could not reload the settings: {}", e.getMessage(), e);
        }
    }

    private static void delete(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("could not delete the temporary base path {}: {}", directory, e.toString());
        }
    }

    /** Shutdown hook: interrupts the main thread, which closes everything in order, and waits for it. */
    private static void stop(
            Thread main, AtomicBoolean stopping, CountDownLatch stopped, AtomicInteger status, RunningNode running) {
        if (stopped.getCount() == 0) {
            return; // the node stopped by itself and set the exit status
        }
        stopping.set(true);
        main.interrupt();
        try {
            boolean starting = !running.isStarted();
            // Some steps of the start cannot be interrupted. Halting in the middle of them is safe, because no client
            // is being served yet and the files survive a kill at any time.
            if (stopped.await(starting ? STOP_SECONDS_WHILE_STARTING : STOP_SECONDS, TimeUnit.SECONDS) || starting) {
                // A requested stop is a success, but Java would exit with the signal's number.
                Runtime.getRuntime().halt(status.get());
            }
            LOG.error("the node did not stop within {} s: ending the process", STOP_SECONDS);
            LogQueue.flushAll();
            Runtime.getRuntime().halt(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The node for signal handlers. Reloaded settings outlast a restart within the process. Thread-safe. */
    private static final class RunningNode {
        private final CompletableFuture<List<NodePlugin>> firstStart = new CompletableFuture<>();
        private Optional<Node> node = Optional.empty();
        private Optional<List<String>> reserved = Optional.empty();

        synchronized void started(Node started, List<NodePlugin> plugins) {
            node = Optional.of(started);
            reserved.ifPresent(started::reserve);
            firstStart.complete(plugins);
        }

        synchronized void restarting() {
            node = Optional.empty();
        }

        synchronized boolean isStarted() {
            return node.isPresent();
        }

        List<NodePlugin> awaitFirstStart() {
            return firstStart.join();
        }

        synchronized void reserve(List<String> nodes) {
            node.ifPresent(started -> started.reserve(nodes));
            reserved = Optional.of(nodes);
        }
    }
}
