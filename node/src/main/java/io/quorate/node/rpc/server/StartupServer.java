package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslContext;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.HttpServer;
import io.quorate.network.http.HttpService;
import io.quorate.network.transport.Clocks;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.node.rpc.JsonRpc;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.access.TlsFiles;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Answers on the RPC port during a step of the start that may take hours, when there is no node to serve yet
 * (monitor.md, Health checks). It tells nothing but that step, so it asks for no token. Not thread-safe.
 */
public final class StartupServer implements AutoCloseable {
    /** Few connections leave the file descriptors and the memory to the step. */
    private static final HttpLimits LIMITS = HttpLimits.DEFAULT
            .within(MemoryBudget.MINIMUM.nodeSize(OptionalInt.empty()))
            .withConnections(64);

    private final InetSocketAddress bind;
    private Optional<HttpServer.Listening> http = Optional.empty();

    /** Creates a server that does not listen yet. */
    public StartupServer(InetSocketAddress bind) {
        this.bind = bind;
    }

    /**
     * Listens until {@link #close}, and reports this step in place of an earlier one.
     *
     * @param step completes the sentence "the node is", for each answer
     * @param tls the certificate, if the port serves TLS
     * @throws IOException if it cannot listen
     */
    public void report(Supplier<String> step, Optional<TlsFiles> tls) throws IOException {
        close();
        Service service = new Service(
                () -> "the node is " + step.get() + ", and serves no calls yet: wait, or use another node",
                tls.map(TlsFiles::context));
        http = Optional.of(HttpServer.start(
                "rpc-startup", 1, bind, LIMITS, HttpServer.Port.RPC, new LimitTree(Clocks.system()), service));
    }

    /** Frees the port for the {@link RpcServer}. */
    @Override
    public void close() {
        http.ifPresent(HttpServer.Listening::close);
        http = Optional.empty();
    }

    private record Service(Supplier<String> reason, Optional<SslContext> tls) implements HttpService {
        @Override
        public Optional<HttpAnswer> refuse(HttpHead head) {
            return Optional.empty();
        }

        @Override
        public CompletableFuture<HttpAnswer> serve(HttpHead head, byte[] body) {
            if (head.path().equals("/") && head.method().equals(HttpMethod.POST)) {
                // This error tells a client that its call had no effect, so it may send even a write to another node.
                return CompletableFuture.completedFuture(HttpAnswer.json(
                        CallStatus.ofRefusal(head), JsonRpc.refusal(RpcError.of(ErrorCode.OVERLOADED, reason.get()))));
            }
            return CompletableFuture.completedFuture(
                    switch (head.path()) {
                        case Probe.LIVE -> Probe.brief(true);
                        case Probe.HEALTH, Probe.READY -> Probe.brief(false);
                        default -> HttpAnswer.text(HttpResponseStatus.SERVICE_UNAVAILABLE, reason.get());
                    });
        }
    }
}
