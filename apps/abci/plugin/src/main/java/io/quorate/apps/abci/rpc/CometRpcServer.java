package io.quorate.apps.abci.rpc;

import io.quorate.apps.abci.core.AdapterSettings;
import io.quorate.apps.abci.runtime.AdapterService;
import io.quorate.apps.abci.store.RocksAdapterStore;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.HttpServer;
import io.quorate.network.http.HttpService;
import io.quorate.network.http.SocketLimits;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Serves CometBFT's RPC by {@code POST /}, by {@code GET /METHOD} and on the WebSocket {@code /websocket}, without
 * authentication. Thread-safe.
 */
public final class CometRpcServer implements AutoCloseable {
    /** How long a call waits for the application, or for its transaction's block. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final SocketLimits SOCKETS = new SocketLimits(
            CometWire.MAX_REQUEST_BYTES,
            2,
            CometWire.MAX_ANSWER_BYTES + 4 * CometSubscriber.WINDOW_BYTES,
            SocketLimits.DEFAULT.totalQueueBytes(),
            SocketLimits.DEFAULT.sockets(),
            SocketLimits.DEFAULT.pingInterval(),
            SocketLimits.DEFAULT.timeout());

    private static final HttpLimits LIMITS = new HttpLimits(
            CometWire.MAX_REQUEST_BYTES,
            32L << 20,
            HttpLimits.DEFAULT.connections(),
            HttpLimits.DEFAULT.idleTimeout(),
            HttpLimits.DEFAULT.requestTimeout(),
            HttpLimits.DEFAULT.responseTimeout(),
            SOCKETS);

    private final HttpServer.Listening http;
    private final CometWorkers workers;

    private CometRpcServer(HttpServer.Listening http, CometWorkers workers) {
        this.http = http;
        this.workers = workers;
    }

    /**
     * Starts a server. The store stays the caller's, who closes it after the server.
     *
     * @param bind port 0 picks any free port
     * @param validators the array of validators in the genesis file
     * @param pages further paths for GET. The function must not block; its suppliers run on a worker
     * @throws IOException if it cannot listen there; the message is for the operator
     */
    public static CometRpcServer start(
            InetSocketAddress bind,
            AdapterService adapter,
            RocksAdapterStore store,
            AdapterSettings settings,
            JsonNode validators,
            Function<String, Optional<Supplier<HttpAnswer>>> pages)
            throws IOException {
        CometChainJson chain = new CometChainJson(settings, validators);
        ApplicationCalls application = new ApplicationCalls(adapter, TIMEOUT);
        CometFeed feed = new CometFeed(adapter, store, chain);
        adapter.listen(application);
        adapter.listen(feed);
        LimitTree tree = new LimitTree(Clocks.system());
        SOCKETS.applyTo(tree);
        CometWorkers workers = new CometWorkers(tree);
        CometDispatcher dispatcher = new CometDispatcher(adapter, application, new CometHistory(store, chain), chain);
        HttpService routes = new CometRoutes(bind.getAddress().isLoopbackAddress(), workers, dispatcher, feed, pages);
        return new CometRpcServer(
                HttpServer.start("abci-rpc", 1, bind, LIMITS, HttpServer.Port.RPC, tree, routes), workers);
    }

    public InetSocketAddress address() {
        return http.address();
    }

    /** Closes all connections. Pending calls get no answer. */
    @Override
    public void close() {
        http.close();
        workers.close();
    }
}
