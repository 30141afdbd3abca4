package io.quorate.client;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The nodes of a client, the one that it prefers, and the heights that its reads must include. Thread-safe. */
final class Session {
    private final List<HttpEndpoint> endpoints;
    private final AtomicInteger preferred = new AtomicInteger();
    private final AtomicLong required = new AtomicLong();
    private final ReportedHeights reported = new ReportedHeights(System::nanoTime);

    Session(List<RpcConnection.Node> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("at least one node is required");
        }
        this.endpoints = nodes.stream()
                .map(node -> new HttpEndpoint(node, RpcConnection.MAX_RESPONSE_BYTES))
                .toList();
    }

    List<URI> urls() {
        return endpoints.stream().map(HttpEndpoint::url).toList();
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
}
