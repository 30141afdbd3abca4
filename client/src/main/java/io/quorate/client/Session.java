package io.quorate.client;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The nodes of a client, the one that it prefers, and the greatest height that it has seen. Thread-safe. */
final class Session {
    private final List<HttpEndpoint> endpoints;
    private final AtomicInteger preferred = new AtomicInteger();
    private final AtomicLong height = new AtomicLong();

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

    long height() {
        return height.get();
    }

    void observe(long seen) {
        height.accumulateAndGet(seen, Math::max);
    }
}
