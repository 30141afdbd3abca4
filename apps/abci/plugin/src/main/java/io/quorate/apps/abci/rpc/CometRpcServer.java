package io.quorate.apps.abci.rpc;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.apps.abci.core.AdapterSettings;
import io.quorate.apps.abci.runtime.AdapterService;
import io.quorate.apps.abci.store.RocksAdapterStore;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.HttpServer;
import io.quorate.network.http.HttpService;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** The adapter's HTTP server. Thread-safe. */
public final class CometRpcServer implements AutoCloseable {
    private final HttpServer.Listening http;

    private CometRpcServer(HttpServer.Listening http) {
        this.http = http;
    }

    public static CometRpcServer start(
            InetSocketAddress bind,
            AdapterService adapter,
            RocksAdapterStore store,
            AdapterSettings settings,
            byte[] genesisFile,
            Function<String, Optional<Supplier<HttpAnswer>>> pages)
            throws IOException {
        HttpService service = new HttpService() {
            @Override
            public Optional<HttpAnswer> refuse(HttpHead head) {
                return pages.apply(head.path()).isPresent()
                        ? Optional.empty()
                        : Optional.of(HttpAnswer.text(HttpResponseStatus.NOT_FOUND, "no such page"));
            }

            @Override
            public CompletableFuture<HttpAnswer> serve(HttpHead head, byte[] body) {
                return CompletableFuture.supplyAsync(pages.apply(head.path()).orElseThrow());
            }
        };
        return new CometRpcServer(HttpServer.start(
                "abci-rpc", 1, bind, HttpLimits.DEFAULT, HttpServer.Port.RPC, new LimitTree(Clocks.system()), service));
    }

    public InetSocketAddress address() {
        return http.address();
    }

    @Override
    public void close() {
        http.close();
    }
}
