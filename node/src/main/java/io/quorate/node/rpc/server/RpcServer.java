package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslContext;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.version.BuildInfo;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.network.http.HttpServer;
import io.quorate.network.http.HttpService;
import io.quorate.network.http.SocketService;
import io.quorate.network.transport.Clocks;
import io.quorate.node.dashboard.Dashboard;
import io.quorate.node.health.FindingCode;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.rpc.CallObserver;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.Discovery;
import io.quorate.node.rpc.JsonRpc;
import io.quorate.node.rpc.Permissions;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcFunctions;
import io.quorate.node.rpc.RpcMethod;
import io.quorate.node.rpc.Workers;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.TlsFiles;
import io.quorate.node.rpc.feed.Feed;
import io.quorate.node.rpc.jwt.JwtCallers;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.methods.Methods;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The node's HTTP server for JSON-RPC, the dashboard, and the health checks. Thread-safe. */
public final class RpcServer implements AutoCloseable {
    private static final int IO_THREADS = 2;

    /** When the node is overloaded, bodies up to this length are still parsed, so that the error has the calls' ids. */
    private static final int SMALL_BODY_BYTES = 4_096;

    /** Responses up to this length are possible even when the memory budget is used up. */
    private static final int GUARANTEED_RESPONSE_BYTES = 4_096;

    private final Drain drain;
    private final HttpServer.Listening http;
    private final Workers workers;
    private final Feed feed;

    private RpcServer(Drain drain, HttpServer.Listening http, Workers workers, Feed feed) {
        this.drain = drain;
        this.http = http;
        this.workers = workers;
        this.feed = feed;
    }

    /**
     * Starts the server.
     *
     * @param keys keys that the node signs transactions with
     * @throws io.quorate.network.http.PortInUseException if the port is in use
     * @throws IOException if it cannot listen there for another reason
     */
    public static RpcServer start(
            RpcConfig config, NodeService node, InstanceKeys keys, List<NodePlugin> plugins, Clocks clocks)
            throws IOException {
        Workers workers = new Workers(config.calls().workers(), config.calls().queued(), node.limits());
        Feed feed = new Feed(
                node, config.subscriptions(), clocks.nanos(), node.limits().rate(Resource.SUBSCRIPTION_TIME));
        List<RpcMethod> methods = Methods.of(
                node, keys, added -> plugins.forEach(plugin -> plugin.addRpc(added)), feed, workers, config, clocks);
        CallerNames names = new CallerNames(node, keys.operator().publicKey());
        List<RpcMethod> all = Stream.concat(
                        methods.stream(),
                        RpcFunctions.of(new TokenMethods(
                                config.access().tokens(),
                                config.access()
                                        .jwts()
                                        .map(JwtCallers::issuerNames)
                                        .orElse(List.of()),
                                names::complete,
                                clocks.wall())))
                .toList();
        JsonRpc rpc = new JsonRpc(
                node.rpcMetrics(),
                Discovery.withDiscovery(all, BuildInfo.CURRENT.version()),
                new Permissions(names::complete, clocks.wall()),
                config.calls().batch(),
                workers::resume);
        config.http().sockets().applyTo(node.limits());
        Drain drain = new Drain(clocks.nanos());
        AccessPolicy access = new AccessPolicy(config.access(), clocks.wall(), node.rpcMetrics());
        Service service = new Service(
                config,
                node.genesis(),
                // monitor.md, Health checks: a restart repairs none of the problems that a running node reports.
                new Probe(node, workers, health -> Optional.empty()),
                new Probe(node, workers, NodeHealth::unhealthy),
                new Probe(
                        node,
                        workers,
                        health -> drain.probe()
                                ? Optional.of(FindingCode.STOPPED.found("the node is stopping"))
                                : health.notReady()),
                workers,
                rpc,
                feed,
                node.limits(),
                drain,
                Dashboard.load(plugins.stream()
                        .flatMap(plugin -> plugin.dashboard().stream())
                        .toList()),
                new Sessions(config.access().tokens(), access, clocks.wall()),
                access);
        try {
            HttpServer.Listening http = HttpServer.start(
                    "rpc-io", IO_THREADS, config.bind(), config.http(), HttpServer.Port.RPC, node.limits(), service);
            feed.start();
            return new RpcServer(drain, http, workers, feed);
        } catch (IOException e) {
            feed.close();
            workers.close();
            throw e;
        }
    }

    /** The address the server listens on. */
    public InetSocketAddress address() {
        return http.address();
    }

    /**
     * Begins a graceful shutdown: {@code /ready} returns 503, and each connection is closed after its next response.
     * The server then stops accepting connections and waits for in-flight calls.
     *
     * @param gracePeriod how long to keep accepting connections, for a load balancer that polls {@code /ready}; skipped
     *     if none has polled recently
     * @param callTimeout how long to wait for in-flight calls
     * @return number of unfinished calls
     */
    public int drain(Duration gracePeriod, Duration callTimeout) throws InterruptedException {
        http.drain();
        if (drain.begin()) {
            TimeUnit.NANOSECONDS.sleep(gracePeriod.toNanos());
        }
        http.refuseConnections();
        return drain.awaitCalls(callTimeout);
    }

    /** Stops the server and drops unanswered requests. Returns within 2 s. */
    @Override
    public void close() {
        feed.close();
        http.close();
        workers.close();
    }

    /** The response to a body that was not run because the workers' queue is full. */
    static CompletableFuture<Optional<byte[]>> busy(JsonRpc rpc, byte[] body, CallObserver observer) {
        observer.overloaded();
        RpcError error = RpcError.of(ErrorCode.OVERLOADED, "the node is overloaded: retry later");
        // This response is built outside the worker pool, so it must be cheap. A batch is refused as a whole, since
        // even one of 200 bytes could otherwise need 100 errors.
        return body.length <= SMALL_BODY_BYTES && body.length > 0 && body[0] == '{'
                ? rpc.refuse(body, error)
                : JsonRpc.refuseUnread(error);
    }

    /** Routes requests. */
    private record Service(
            RpcConfig config,
            Genesis genesis,
            Probe live,
            Probe health,
            Probe ready,
            Workers workers,
            JsonRpc rpc,
            Feed feed,
            LimitTree limits,
            Drain drain,
            Dashboard dashboard,
            Sessions sessions,
            AccessPolicy access)
            implements HttpService {
        private static final String ROOT = "/";
        private static final List<HttpMethod> READ = List.of(HttpMethod.GET, HttpMethod.HEAD);
        /** HAProxy probes with OPTIONS by default. */
        private static final List<HttpMethod> PROBE = List.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

        private static final List<HttpMethod> READ_AND_CALL =
                List.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.POST, HttpMethod.OPTIONS);

        /** The methods allowed for a path; empty if there is no such path. */
        private List<HttpMethod> allowedMethods(String path) {
            return switch (path) {
                case ROOT -> READ_AND_CALL;
                case Probe.LIVE, Probe.HEALTH, Probe.READY -> PROBE;
                case Sessions.LOGIN, Sessions.LOGOUT -> List.of(HttpMethod.POST);
                default -> dashboard.at(path).isPresent() ? READ : List.of();
            };
        }

        @Override
        public Optional<HttpAnswer> refuse(HttpHead head) {
            List<HttpMethod> allowedMethods = allowedMethods(head.path());
            if (allowedMethods.isEmpty()) {
                return Optional.of(
                        HttpAnswer.text(
                                HttpResponseStatus.NOT_FOUND,
                                "not found: use POST / for JSON-RPC, GET / for the dashboard, GET /live, GET /health, GET /ready"));
            }
            if (!allowedMethods.contains(head.method())) {
                String names = allowedMethods.stream().map(HttpMethod::name).collect(Collectors.joining(", "));
                return Optional.of(
                        HttpAnswer.text(HttpResponseStatus.METHOD_NOT_ALLOWED, head.path() + " allows only " + names)
                                .with("Allow", names));
            }
            if (allowedMethods.equals(PROBE) && !head.headers().contains(HttpHeaderNames.ORIGIN)) {
                return Optional.empty(); // a load balancer sends any Host, or none
            }
            boolean isCall =
                    (head.path().equals(ROOT) && head.method().equals(HttpMethod.POST)) || isWebSocketUpgrade(head);
            // With CORS headers, an allowed web page can read the error.
            return access.refuse(head)
                    .map(answer -> logged(
                            head,
                            new AccessPolicy.Turndown(answer, "host_or_origin", Optional.empty(), Optional.empty())))
                    .or(() -> CallerTimeout.refuse(head))
                    .or(() -> isCall && access.identify(head).isEmpty()
                            ? Optional.of(logged(head, access.unauthorized(head)))
                            : Optional.empty())
                    .map(answer -> access.allowedOrigin(head.headers())
                            .map(origin -> withCors(answer, origin))
                            .orElse(answer));
        }

        private HttpAnswer logged(HttpHead head, AccessPolicy.Turndown refusal) {
            config.access().log().ifPresent(log -> AccessLines.refused(log, head, refusal));
            return refusal.answer();
        }

        private CallObserver observer(HttpHead head, AccessPolicy.Identity caller) {
            return config.access()
                    .log()
                    .map(log -> AccessLines.of(log, head, caller))
                    .orElse(CallObserver.NONE);
        }

        private static boolean isWebSocketUpgrade(HttpHead head) {
            return head.path().equals(ROOT)
                    && head.method().equals(HttpMethod.GET)
                    && head.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
        }

        @Override
        public Optional<SocketService> socket(HttpHead head) {
            return Optional.of(head)
                    .filter(Service::isWebSocketUpgrade)
                    .flatMap(access::identify)
                    .map(caller -> new CallSocket(
                            rpc,
                            workers,
                            feed,
                            this::responseMemory,
                            AccessPolicy.scope(head, caller.rights()),
                            caller.rights(),
                            CallerChain.refusal(head, genesis),
                            CallerForm.style(head),
                            () -> access.whyEnded(caller),
                            config.http().sockets(),
                            drain,
                            observer(head, caller)));
        }

        @Override
        public Optional<SslContext> tls() {
            return config.access().tls().map(TlsFiles::context);
        }

        @Override
        public ResourceScope scope(HttpHead head) {
            return access.scope(head);
        }

        @Override
        public Duration extendedTimeout(HttpHead head) {
            return head.query().isEmpty() ? Duration.ZERO : CallerTimeout.of(head, scope(head));
        }

        private Lease responseMemory(ResourceScope from) {
            return limits.capacity(Resource.RPC_BUFFERS).open(from, GUARANTEED_RESPONSE_BYTES);
        }

        @Override
        public CompletableFuture<HttpAnswer> serve(HttpHead head, byte[] body) {
            CompletableFuture<HttpAnswer> answer = switch (head.path()) {
                case Probe.LIVE -> live.answer(mayRead(head));
                case Probe.HEALTH -> health.answer(mayRead(head));
                case Probe.READY -> ready.answer(mayRead(head));
                case Sessions.LOGIN, Sessions.LOGOUT -> changeSession(head, body);
                default -> {
                    if (head.method().equals(HttpMethod.POST)) {
                        // Identified again: the token may have expired or been revoked while the body arrived.
                        yield access.identify(head)
                                .map(caller -> calls(head, body, caller.rights(), observer(head, caller)))
                                .orElseGet(() ->
                                        CompletableFuture.completedFuture(logged(head, access.unauthorized(head))));
                    }
                    boolean preflight = head.method().equals(HttpMethod.OPTIONS);
                    HttpAnswer noContent = HttpAnswer.empty(HttpResponseStatus.NO_CONTENT);
                    yield CompletableFuture.completedFuture(
                            preflight ? noContent : dashboard.at(head.path()).orElse(noContent));
                }
            };
            return access.allowedOrigin(head.headers())
                    .map(origin -> answer.thenApply(plain -> withCors(plain, origin)))
                    .orElse(answer);
        }

        private CompletableFuture<HttpAnswer> changeSession(HttpHead head, byte[] body) {
            CompletableFuture<HttpAnswer> answer = new CompletableFuture<>();
            return answer.completeAsync(
                    () -> sessions.answer(head, body),
                    task -> workers.run(
                            access.scope(head),
                            task,
                            () -> answer.complete(HttpAnswer.text(
                                    HttpResponseStatus.SERVICE_UNAVAILABLE, "the node is overloaded: retry later"))));
        }

        private boolean mayRead(HttpHead head) {
            return access.refuse(head).isEmpty()
                    && access.identify(head)
                            .filter(caller -> !caller.rights().isLimitedToLogs())
                            .isPresent();
        }

        private static HttpAnswer withCors(HttpAnswer answer, String origin) {
            return answer.with("Access-Control-Allow-Origin", origin)
                    .with("Access-Control-Allow-Methods", "POST")
                    .with("Access-Control-Allow-Headers", "content-type, authorization, traceparent")
                    .with("Vary", "Origin");
        }

        private CompletableFuture<HttpAnswer> calls(HttpHead head, byte[] body, Rights rights, CallObserver observer) {
            ResourceScope from = AccessPolicy.scope(head, rights);
            Lease share = responseMemory(from);
            Caller caller = new Caller.Http(from, rights, share, CallerTimeout.of(head, from), CallerForm.style(head));
            CompletableFuture<Optional<byte[]>> answer = new CompletableFuture<>();
            drain.callBegan();
            workers.admit(
                    from,
                    () -> forward(rpc.answer(body, caller, CallerChain.refusal(head, genesis), observer), answer),
                    () -> forward(busy(rpc, body, observer), answer));
            return answer.whenComplete((document, failure) -> {
                        if (failure != null) {
                            share.close();
                            drain.callEnded();
                        }
                    })
                    .thenApply(document -> document.map(json -> HttpAnswer.json(CallStatus.of(head, json), json))
                            .orElseGet(() -> HttpAnswer.empty(HttpResponseStatus.NO_CONTENT))
                            .whenFinished(() -> {
                                share.close();
                                drain.callEnded();
                            }));
        }

        private static <T> void forward(CompletableFuture<T> from, CompletableFuture<T> to) {
            var _ = from.whenComplete((value, failure) -> {
                if (failure == null) {
                    to.complete(value);
                } else {
                    to.completeExceptionally(failure);
                }
            });
        }
    }
}
