package io.quorate.client;

import io.quorate.api.rpc.MethodKind;
import io.quorate.protocol.types.ChainId;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The nodes of a client, the one that it prefers, and the heights that its reads must include. Thread-safe. */
final class Session {
    /** How long a node counts as up to date after its answer to a submission has shown that blocks become final there, and how long a screening holds. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<HttpEndpoint> endpoints;
    private final Map<HttpEndpoint, Long> lastFinalized = new ConcurrentHashMap<>();
    private final Map<String, Long> lastPassed = new ConcurrentHashMap<>();
    private final Map<HttpEndpoint, String> members = new ConcurrentHashMap<>();
    private final Map<Exception, URI> origins = Collections.synchronizedMap(new WeakHashMap<>());
    private final Set<HttpEndpoint> withoutBase64 = ConcurrentHashMap.newKeySet();
    private final LongSupplier nanos;
    private final AtomicInteger preferred = new AtomicInteger();
    private final AtomicLong required = new AtomicLong();
    private final ReportedHeights reported;
    private volatile boolean answered;

    /** The id of the chain that the latest answer has named, in hex. */
    private Optional<String> chain = Optional.empty();

    private boolean staysOnChain;

    private Optional<ChainId> requiredChain = Optional.empty();

    /** The chain of the genesis against which the connection's reads are verified. */
    private Optional<ChainId> verifiedChain = Optional.empty();

    /** @param nanos a monotonic clock */
    Session(List<RpcConnection.Node> nodes, LongSupplier nanos) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("at least one node is required");
        }
        this.nanos = nanos;
        this.reported = new ReportedHeights(nanos);
        this.endpoints = nodes.stream()
                .map(node -> new HttpEndpoint(node, RpcConnection.MAX_RESPONSE_BYTES, System.getenv()))
                .toList();
    }

    List<URI> urls() {
        return endpoints.stream().map(HttpEndpoint::url).toList();
    }

    List<String> proxies() {
        return endpoints.stream()
                .flatMap(node -> node.proxy().stream())
                .distinct()
                .toList();
    }

    void close() {
        endpoints.forEach(HttpEndpoint::close);
    }

    void failedAt(HttpEndpoint node, Exception failure) {
        origins.put(failure, node.url());
    }

    Optional<URI> nodeOf(Exception failure) {
        return Optional.ofNullable(origins.get(failure));
    }

    /** Notes that a node has sent a result or an error. */
    void answered() {
        answered = true;
    }

    boolean hasHadAnswer() {
        return answered;
    }

    /** All nodes, beginning with the preferred one. */
    List<HttpEndpoint> inFailoverOrder() {
        List<HttpEndpoint> all = new ArrayList<>(endpoints);
        Collections.rotate(all, -preferred.get());
        return all;
    }

    void prefer(HttpEndpoint node) {
        preferred.set(endpoints.indexOf(node));
    }

    /** Prefers the next node, unless another call has moved on already. */
    void avoid(HttpEndpoint node) {
        int index = endpoints.indexOf(node);
        preferred.compareAndSet(index, (index + 1) % endpoints.size());
    }

    /** Notes that a node's answer to a submission has shown that blocks become final there. */
    void finalizedAt(HttpEndpoint node) {
        lastFinalized.put(node, nanos.getAsLong());
    }

    boolean hasJustFinalized(HttpEndpoint node) {
        return isFresh(lastFinalized.get(node));
    }

    /** Notes that a node has passed the screening with these parameters. */
    void passed(HttpEndpoint node, JsonNode question) {
        lastPassed.values().removeIf(time -> !isFresh(time));
        lastPassed.put(node.url() + " " + question, nanos.getAsLong());
    }

    boolean hasJustPassed(HttpEndpoint node, JsonNode question) {
        return isFresh(lastPassed.get(node.url() + " " + question));
    }

    private boolean isFresh(@Nullable Long time) {
        return time != null && nanos.getAsLong() - time < FRESH_NANOS;
    }

    /** The height that the application has demanded. Unlike the word of a node, it is never dropped. */
    long required() {
        return required.get();
    }

    void require(long height) {
        required.accumulateAndGet(height, Math::max);
    }

    ReportedHeights reported() {
        return reported;
    }

    /** The member for which a node signs, if it has said so. */
    Optional<String> memberOf(HttpEndpoint node) {
        return Optional.ofNullable(members.get(node));
    }

    void noteMember(HttpEndpoint node, String member) {
        members.put(node, member);
    }

    synchronized void requireChain(ChainId id) {
        requiredChain = Optional.of(id);
    }

    synchronized void verifyAgainst(ChainId id) {
        verifiedChain = Optional.of(id);
    }

    /** The chain that a call names, in hex. Unless one is required, a read names none: its answer or receipt is checked instead. */
    synchronized Optional<String> chainFor(MethodKind kind) {
        if (kind == MethodKind.READ || kind == MethodKind.QUERY) {
            return requiredChain.map(ChainId::toString);
        }
        return requiredChain
                .or(() -> verifiedChain)
                .map(ChainId::toString)
                .or(() -> chain.filter(known -> staysOnChain));
    }

    synchronized void stayOnChain() {
        staysOnChain = true;
    }

    /** Notes the chain that an answer names. */
    synchronized void answeredFrom(String id) throws HistoryChangedException {
        if (staysOnChain && !chain.orElse(id).equals(id)) {
            throw HistoryChangedException.ofChain(chain.orElseThrow(), id);
        }
        chain = Optional.of(id);
    }

    boolean takesBase64(HttpEndpoint node) {
        return !withoutBase64.contains(node);
    }

    void refusedBase64(HttpEndpoint node) {
        withoutBase64.add(node);
    }
}
