package io.quorate.cli.reference;

import static io.quorate.protocol.limits.ResourceScope.Level.CLIENT;
import static io.quorate.protocol.limits.ResourceScope.Level.MEMBERS;
import static io.quorate.protocol.limits.ResourceScope.Level.PUBLIC;
import static java.util.stream.Collectors.joining;

import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.HttpService;
import io.quorate.network.http.SocketLimits;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.node.rpc.RpcConfig.Calls;
import io.quorate.node.rpc.RpcConfig.Subscriptions;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope.Level;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Renders the limits of a node. It reads private ones by reflection, so that none is public only for the manual. */
final class LimitReference {
    private static final long MIB = 1 << 20;
    private static final List<String> MEMORIES = List.of("512 MB", "1 GB", "2 GB", "4 GB");
    private static final NodeSize SMALLEST = MemoryBudget.MINIMUM.nodeSize(OptionalInt.empty());
    private static final HttpLimits HTTP = HttpLimits.DEFAULT;
    private static final SocketLimits SOCKETS = HTTP.sockets();
    private static final Calls CALLS = Calls.DEFAULT;
    private static final Subscriptions SUBSCRIPTIONS = Subscriptions.DEFAULT;

    private LimitReference() {}

    static Map<String, String> sections() {
        return Map.of(
                "memory", memory(),
                "blocks", blocks(),
                "send queue",
                        scaled(
                                ofMembers(Resource.SEND_QUEUE, NodeSize.DEFAULT),
                                ofMembers(Resource.SEND_QUEUE, SMALLEST)),
                "shares", shares(),
                "request", request(),
                "connection", connection(),
                "callers", callers(),
                "tokens", count(constant("node.rpc.access.Tokens", "MAX_TOKENS")),
                "instance keys", count(CALLS.instanceKeys()));
    }

    private static String memory() {
        return table(
                "MB for | with " + String.join(" | with ", MEMORIES),
                "the Java heap | " + megabytes("heap"),
                "the database's caches and write buffers | " + megabytes("store"),
                "the buffers of sockets | " + megabytes("network"),
                "Java itself, with the node's code and libraries | " + megabytes("runtime"));
    }

    private static String megabytes(String share) {
        return MEMORIES.stream()
                .map(total -> count((long) call(MemoryBudget.parse(total), share) / 1_000_000))
                .collect(joining(" | "));
    }

    private static String blocks() {
        return table(
                "size of the block | with 2 GB or more | with 512 MB",
                LongStream.of(MIB, 2 * MIB, 4 * MIB, 8 * MIB)
                        .mapToObj(block -> size(block) + " | " + withstood(block, NodeSize.DEFAULT) + " | "
                                + withstood(block, SMALLEST))
                        .toArray(String[]::new));
    }

    /** A message is longer than its block, and one of the equal shares is the sender's. */
    private static long withstood(long block, NodeSize node) {
        return ofMembers(Resource.PARTIAL_MESSAGES, node) / (block + 1) - 1;
    }

    private static String shares() {
        return table(
                "resource | each token | all callers without a token, together",
                "cores for calls | " + cores(Resource.CALL_TIME),
                "cores for subscriptions | " + cores(Resource.SUBSCRIPTION_TIME),
                "cores for reading requests and writing responses | " + cores(Resource.HTTP_TIME),
                "submitted transactions | no limit | " + size(ofPublic(Resource.TRANSACTION_BYTES))
                        + " a second, shared with the peers that belong to no member",
                "JWTs that fail their check; those that have passed it are not affected | | "
                        + ofPublic(Resource.FAILED_JWTS) + " a second");
    }

    private static String cores(Resource resource) {
        Map<Level, Long> nanos = resource.limit().amounts();
        return Stream.of(CLIENT, PUBLIC)
                .map(level -> nanos.containsKey(level) ? String.valueOf(nanos.get(level) / 1e9) : "no limit")
                .collect(joining(" | "));
    }

    private static String request() {
        return limits(
                "the request line, which contains the URL | " + size(HttpService.LINE_BYTES),
                "the number of headers | " + count(constant("network.http.BoundedHeadersFactory", "MAX_HEADERS")),
                "the size of all headers | " + size(constant("network.http.HttpServer", "MAX_HEADER_BYTES")),
                "the size of a request | " + size(HTTP.bodyBytes()),
                "the size of a WebSocket message | " + size(SOCKETS.messageBytes()),
                "the JSON tokens in either, which are names, values and brackets | " + json("MAX_TOKENS"),
                "the levels of nested JSON | " + json("MAX_DEPTH"),
                "the characters of a JSON string | " + json("MAX_STRING"),
                "the characters of a JSON name | " + json("MAX_NAME"),
                "the digits of a JSON number | " + json("MAX_NUMBER"),
                "the `id` of a call, as a JSON string | " + size(constant("node.rpc.JsonRpc", "MAX_ID_BYTES")),
                "the calls in one batch | " + count(CALLS.batch()),
                "the time in which a request or message must arrive completely | " + time(HTTP.requestTimeout())
                        + ", or the [timeout](rpc.md#timeouts) of a caller with a token",
                "the time for which a request may wait for a worker | "
                        + time(constant("node.rpc.Workers", "MAX_DELAY")),
                "the time in which a response over HTTP must be computed and sent | " + time(HTTP.responseTimeout())
                        + ", or longer if a caller with a token has a longer timeout",
                "the timeout that a caller with a token may state | "
                        + time(constant("node.rpc.server.CallerTimeout", "MAX")),
                "the size of a response over HTTP | " + size(constant("node.rpc.Caller$Http", "MAX_RESPONSE_BYTES"))
                        + ", or less on a node with little memory",
                "the size of a response over a WebSocket | " + size(SOCKETS.queueBytes() / 2));
    }

    private static String connection() {
        return limits(
                "the time for which an HTTP connection may be idle | " + time(HTTP.idleTimeout()),
                "the pings during which a WebSocket client may send nothing | "
                        + count(constant("network.http.WebSocketConnection", "MAX_UNANSWERED_PINGS"))
                        + ", which the node sends every " + time(SOCKETS.pingInterval()),
                "the messages of a WebSocket that are in progress | " + SOCKETS.inFlight()
                        + ", after which the node pauses reading",
                "the data that waits to be sent over a WebSocket | " + size(SOCKETS.queueBytes())
                        + ", of which the client must read something every " + time(SOCKETS.timeout()),
                "subscriptions | " + SUBSCRIPTIONS.perConnection(),
                "the notifications that wait for a subscriber | " + size(SUBSCRIPTIONS.highWaterBytes()) + " for "
                        + time(SUBSCRIPTIONS.timeout()) + ", after which it is disconnected");
    }

    private static String callers() {
        HttpLimits least = HTTP.within(SMALLEST);
        return limits(
                "open connections | " + count(HTTP.connections()) + " by default (`--rpc-connections`)",
                "WebSockets among these connections | " + count(SOCKETS.sockets()),
                "subscriptions | " + count(SUBSCRIPTIONS.total()),
                "requests that wait for one of the " + CALLS.workers() + " workers | " + count(CALLS.queued()),
                "calls that wait for a transaction to be accepted or to become final | " + count(CALLS.waiting()),
                "reads that wait for a block | " + count(CALLS.waiting()),
                "memory for requests and responses | " + scaled(HTTP.totalBufferedBytes(), least.totalBufferedBytes()),
                "data that waits to be sent over WebSockets | "
                        + scaled(SOCKETS.totalQueueBytes(), least.sockets().totalQueueBytes()));
    }

    private static String limits(String... rows) {
        return table("what is limited | limit", rows);
    }

    private static String table(String head, String... rows) {
        return "| " + head + " |\n|" + "---|".repeat(head.split("\\|").length)
                + Stream.of(rows).map(row -> "\n| " + row + " |").collect(joining());
    }

    private static long ofMembers(Resource resource, NodeSize node) {
        return ((Limit) call(resource, "limit", node)).amounts().get(MEMBERS);
    }

    private static long ofPublic(Resource resource) {
        return resource.limit().amounts().get(PUBLIC);
    }

    private static String json(String name) {
        return count(constant("node.rpc.RpcJson", name));
    }

    private static Object constant(String type, String name) {
        return ReflectionSupport.tryToLoadClass("io.quorate." + type)
                .andThenTry(loaded -> loaded.getDeclaredField(name))
                .andThen(field -> ReflectionSupport.tryToReadFieldValue(field, null))
                .getOrThrow(IllegalStateException::new);
    }

    private static Object call(Object target, String name, Object... arguments) {
        Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        return ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(target.getClass(), name, types).orElseThrow(), target, arguments);
    }

    private static String scaled(long full, long least) {
        return size(full) + ", or " + size(least) + " on a node with the least memory";
    }

    private static String size(Object number) {
        long bytes = ((Number) number).longValue();
        if (bytes >= MIB) {
            return (bytes % MIB == 0 ? "" : "about ") + Math.round((double) bytes / MIB) + " MiB";
        }
        return bytes % 1024 == 0 ? bytes / 1024 + " KiB" : count(bytes) + " bytes";
    }

    private static String count(Object number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String time(Object duration) {
        return ((Duration) duration).toSeconds() + " s";
    }
}
