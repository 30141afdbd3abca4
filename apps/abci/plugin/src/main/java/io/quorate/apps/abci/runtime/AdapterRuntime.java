package io.quorate.apps.abci.runtime;

import com.google.protobuf.ByteString;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.api.net.HostResolver;
import io.quorate.apps.abci.core.AbciConnection;
import io.quorate.apps.abci.core.Adapter;
import io.quorate.apps.abci.core.AdapterEffects;
import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterSettings;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.core.AdapterStore;
import io.quorate.apps.abci.core.AttestedLog;
import io.quorate.apps.abci.core.PoolContents;
import io.quorate.apps.abci.core.TxAdmission;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.network.transport.Transport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs an {@link Adapter} on one thread, and reconnects to the application whenever it is lost. Thread-safe. */
public final class AdapterRuntime implements AdapterService, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.abci");
    private static final long RECONNECT_MILLIS = 100;
    /** An application that fails in every session gets no more than one in this time. */
    private static final long MIN_SESSION_MILLIS = 1_000;

    private static final long DRAIN_SECONDS = 10;
    /** Further queries are refused, also when their users have stopped waiting for these. */
    private static final int MAX_QUERIES = 256;

    /**
     * What an adapter is connected to.
     *
     * @param log the attested log, as {@code @NAME}
     * @param application an {@link java.net.InetSocketAddress} or a {@link java.net.UnixDomainSocketAddress}
     * @param process present if the adapter runs the application
     */
    public record Peers(RpcClient node, String log, SocketAddress application, Optional<ApplicationProcess> process) {}

    private final Adapter adapter;
    private final Peers peers;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, new DefaultThreadFactory("abci-adapter", true), new ThreadPoolExecutor.DiscardPolicy());
    private final EventLoopGroup sockets = Transport.NIO.eventLoops(1, "abci-io");
    private final SecureRandom random = new SecureRandom();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final CountDownLatch drained = new CountDownLatch(1);
    private volatile AdapterStatus status;

    // The other fields belong to the adapter's thread.
    private Optional<Link> link = Optional.empty();
    private String lastNodeError = "";
    private boolean closing;

    /** The store stays the caller's, who closes it after this runtime. */
    public AdapterRuntime(AdapterSettings settings, AdapterStore store, Peers peers) {
        this.adapter = new Adapter(settings, store);
        this.peers = peers;
        this.status = adapter.status();
    }

    /** Begins to connect, and returns at once. */
    public void start() {
        step(() -> {
            if (peers.process().isPresent()) {
                peers.process().get().end();
                adapter.lost("it is starting", true);
            }
            connect();
        });
    }

    /**
     * Completes if a step fails, for example on a full disk. The adapter then does nothing more, and must be closed.
     */
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    @Override
    public AdapterStatus status() {
        return status;
    }

    @Override
    public CompletableFuture<TxAdmission> submit(ByteString tx, boolean execute) {
        CompletableFuture<TxAdmission> answer = new CompletableFuture<>();
        step(() -> adapter.submit(tx, execute, answer::complete));
        return answer;
    }

    @Override
    public CompletableFuture<PoolContents> pool(int limit) {
        CompletableFuture<PoolContents> answer = new CompletableFuture<>();
        step(() -> answer.complete(adapter.pool(limit)));
        return answer;
    }

    @Override
    public CompletableFuture<AbciResponse> query(AbciRequest request) {
        CompletableFuture<AbciResponse> answer = new CompletableFuture<>();
        step(() -> status.refusal()
                .ifPresentOrElse(
                        refusal -> answer.completeExceptionally(new IOException(refusal.text())),
                        () -> link.orElseThrow().query(request, answer)));
        return answer;
    }

    @Override
    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** Waits a while for the current block, so that the application need not restart. Pending calls get no answer. */
    @Override
    public void close() {
        step(() -> closing = true);
        try {
            if (!drained.await(DRAIN_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("stopping although the application has not finished its block");
            }
            thread.shutdownNow();
            thread.awaitTermination(DRAIN_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
        if (status.pooled() > 0) {
            LOG.warn(
                    "stopping with {} transactions in the pool: those that are not in the log yet are lost",
                    status.pooled());
        }
        sockets.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        peers.process().ifPresent(ApplicationProcess::end);
    }

    private void step(Runnable task) {
        stepAfter(0, task);
    }

    private void stepAfter(long millis, Runnable task) {
        var _ = thread.schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
    }

    private void run(Runnable task) {
        if (drained.getCount() == 0) {
            return;
        }
        try {
            task.run();
            publish();
            if (closing && adapter.drain()) {
                drained.countDown();
            }
        } catch (RuntimeException | Error e) {
            drained.countDown();
            failure.complete(e);
        }
    }

    private void publish() {
        AdapterStatus before = status;
        AdapterStatus now = adapter.status();
        status = now;
        if (!before.findings().equals(now.findings()) && !codes(before).equals(codes(now))) {
            listeners.forEach(listener -> listener.changed(now));
            if (now.findings().isEmpty()) {
                lastNodeError = "";
            }
        }
    }

    private static List<AdapterFinding.Code> codes(AdapterStatus status) {
        return status.findings().stream().map(AdapterFinding::code).toList();
    }

    private void connect() {
        peers.process().ifPresent(ApplicationProcess::start);
        Link next = new Link();
        try {
            next.application.open(peers.application(), reason -> next.execute(() -> next.lost(reason)));
        } catch (IOException e) {
            next.application.close();
            adapter.lost(String.valueOf(e.getMessage()), e instanceof ConnectException);
            stepAfter(RECONNECT_MILLIS, this::connect);
            return;
        }
        link = Optional.of(next);
        adapter.connected(next);
    }

    private void nodeError(String text) {
        if (!text.equals(lastNodeError)) {
            lastNodeError = text;
            LOG.warn("a call to the node has failed: {}", text);
        }
    }

    /** The surroundings of one session. Its callbacks are discarded once the application is lost. */
    private final class Link implements AdapterEffects, Executor {
        private final AbciSockets application = new AbciSockets(sockets.next(), HostResolver.SYSTEM);
        private final AttestedLog log =
                new NodeLog(peers.node(), peers.log(), thread, this, text -> step(() -> nodeError(text)));
        private final Deque<CompletableFuture<AbciResponse>> queries = new ArrayDeque<>();
        private final long openedAt = steadyMillis();

        void lost(String reason) {
            link = Optional.empty();
            application.close();
            adapter.lost(reason, false);
            publish();
            queries.forEach(
                    query -> query.completeExceptionally(new IOException("the application is unavailable: " + reason)));
            if (peers.process().isPresent()) {
                peers.process().get().end();
                adapter.lost(reason, true);
            }
            // An attempt at once can notice that the application has ended before it is started again.
            stepAfter(Math.max(0, openedAt + MIN_SESSION_MILLIS - steadyMillis()), AdapterRuntime.this::connect);
        }

        void query(AbciRequest request, CompletableFuture<AbciResponse> answer) {
            if (queries.size() == MAX_QUERIES) {
                answer.completeExceptionally(
                        new IOException("the application has too many unanswered queries: retry later"));
                return;
            }
            queries.add(answer);
            call(AbciConnection.QUERY, request, response -> queries.remove().complete(response));
        }

        @Override
        public void execute(Runnable task) {
            after(0, task);
        }

        @Override
        public void after(long millis, Runnable then) {
            stepAfter(millis, () -> {
                if (link.equals(Optional.of(this))) {
                    then.run();
                }
            });
        }

        @Override
        public void call(AbciConnection connection, AbciRequest request, Consumer<AbciResponse> then) {
            application.call(connection, request, response -> execute(() -> then.accept(response)));
        }

        @Override
        public AttestedLog log() {
            return log;
        }

        @Override
        public long wallMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public long steadyMillis() {
            return System.nanoTime() / 1_000_000;
        }

        @Override
        public long random() {
            return random.nextLong();
        }

        @Override
        public void committed(AbciBlock block) {
            publish();
            listeners.forEach(listener -> listener.committed(block));
        }

        @Override
        public void followed(EntryRecord entry) {
            listeners.forEach(listener -> listener.followed(entry));
        }

        @Override
        public void dropped(int count, String reason) {
            listeners.forEach(listener -> listener.dropped(count, reason));
        }
    }
}
