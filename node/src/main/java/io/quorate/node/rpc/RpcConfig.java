package io.quorate.node.rpc;

import io.quorate.network.http.HttpLimits;
import io.quorate.node.config.Settings;
import io.quorate.node.log.AccessLog;
import io.quorate.node.rpc.access.TlsFiles;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.jwt.JwtCallers;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Configuration of the RPC server.
 *
 * @param bind address to listen on; port 0 picks any free port
 * @param http limits of the HTTP server
 * @param calls limits of calls
 * @param access who may call
 * @param subscriptions limits of subscriptions
 * @param settings from which applications read their own
 */
public record RpcConfig(
        InetSocketAddress bind,
        HttpLimits http,
        Calls calls,
        Access access,
        Subscriptions subscriptions,
        Settings settings) {
    /** The defaults of node-limits.md, with this address. */
    public static RpcConfig at(InetSocketAddress bind) {
        return at(bind, Settings.defaults());
    }

    /** Like {@link #at(InetSocketAddress)}, with these settings for the applications. */
    public static RpcConfig at(InetSocketAddress bind, Settings settings) {
        return new RpcConfig(
                bind, HttpLimits.DEFAULT, Calls.DEFAULT, Access.development(), Subscriptions.DEFAULT, settings);
    }

    /** A copy with other HTTP limits. */
    public RpcConfig withHttp(HttpLimits other) {
        return new RpcConfig(bind, other, calls, access, subscriptions, settings);
    }

    /** A copy with other limits of calls. */
    public RpcConfig withCalls(Calls other) {
        return new RpcConfig(bind, http, other, access, subscriptions, settings);
    }

    /** A copy with other access rules. */
    public RpcConfig withAccess(Access other) {
        return new RpcConfig(bind, http, calls, other, subscriptions, settings);
    }

    /** A copy with other limits of subscriptions. */
    public RpcConfig withSubscriptions(Subscriptions other) {
        return new RpcConfig(bind, http, calls, access, other, settings);
    }

    /**
     * Limits of subscriptions.
     *
     * @param perConnection maximum number per connection
     * @param total maximum number of the node
     * @param highWaterBytes no notifications are added to a connection's queue while it has this many bytes
     * @param timeout a connection is closed when its queue has been that long for this time
     */
    public record Subscriptions(int perConnection, int total, int highWaterBytes, Duration timeout) {
        /** 32 per connection and 2,000 in all; 1 MiB, 10 s. */
        public static final Subscriptions DEFAULT = new Subscriptions(32, 2_000, 1 << 20, Duration.ofSeconds(10));

        /**
         * Checks the ranges.
         *
         * @throws IllegalArgumentException if one is not positive
         */
        public Subscriptions {
            if (perConnection < 1 || total < 1 || highWaterBytes < 1 || timeout.isZero() || timeout.isNegative()) {
                throw new IllegalArgumentException("subscription limits must be at least 1");
            }
        }
    }

    /**
     * Limits of calls.
     *
     * @param batch maximum number of calls in one body
     * @param workers number of threads that run calls
     * @param queued maximum number of bodies waiting for a worker; further ones are answered with {@code OVERLOADED}
     * @param waiting maximum number of calls waiting for a transaction to be accepted or to become final
     * @param finality default timeout of calls that wait for finality
     * @param instanceKeys maximum number of instance keys this node keeps
     */
    public record Calls(int batch, int workers, int queued, int waiting, Duration finality, int instanceKeys) {
        /** 100; 4 threads, 1,024 queued and 4,096 waiting; 5 s; 10,000 keys. */
        public static final Calls DEFAULT = new Calls(100, 4, 1_024, 4_096, Duration.ofSeconds(5), 10_000);

        /**
         * Checks the ranges.
         *
         * @throws IllegalArgumentException if one is not positive
         */
        public Calls {
            if (batch < 1 || workers < 1 || queued < 1 || waiting < 1 || instanceKeys < 1 || finality.isNegative()) {
                throw new IllegalArgumentException("RPC call limits must be at least 1");
            }
        }
    }

    /**
     * Access rules.
     *
     * @param hosts allowed names in the Host header besides those of the loopback; {@code *} allows any
     * @param origins allowed origins of web pages, such as {@code https://example.org}; {@code *} allows any
     * @param tokens the tokens that callers may send
     * @param isPublic whether callers without a token may read and submit
     * @param trustsLocal whether callers on this machine may do everything without a token; only for development chains
     * @param tls supplies the certificate for each new connection, if the node serves TLS
     * @param jwts checks the JWTs of callers, if the node has issuers
     * @param log the access log, if the node keeps one
     */
    public record Access(
            Set<String> hosts,
            Set<String> origins,
            Tokens tokens,
            boolean isPublic,
            boolean trustsLocal,
            Optional<TlsFiles> tls,
            Optional<JwtCallers> jwts,
            Optional<AccessLog> log) {
        /** Rules without issuers and without an access log. */
        public Access(
                Set<String> hosts,
                Set<String> origins,
                Tokens tokens,
                boolean isPublic,
                boolean trustsLocal,
                Optional<TlsFiles> tls) {
            this(hosts, origins, tokens, isPublic, trustsLocal, tls, Optional.empty(), Optional.empty());
        }

        /** Copies the sets. */
        public Access {
            hosts = Collections.unmodifiableSet(new HashSet<>(hosts));
            origins = Collections.unmodifiableSet(new HashSet<>(origins));
        }

        /** As on a development chain: only this machine's own host names, no foreign web pages, no token needed. */
        public static Access development() {
            return new Access(Set.of(), Set.of(), Tokens.inMemory(), true, true, Optional.empty());
        }

        /** A copy that also allows these host names and origins. */
        public Access allowing(Set<String> otherHosts, Set<String> otherOrigins) {
            return new Access(otherHosts, otherOrigins, tokens, isPublic, trustsLocal, tls, jwts, log);
        }

        /** A copy that lets callers without a token read and submit. */
        public Access asPublic() {
            return new Access(hosts, origins, tokens, true, trustsLocal, tls, jwts, log);
        }
    }
}
