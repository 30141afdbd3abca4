package io.quorate.node.rpc;

import io.quorate.node.http.HttpLimits;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Configuration of the RPC server.
 *
 * @param bind address to listen on; port 0 picks any free port
 * @param http limits of the HTTP server
 * @param calls limits of calls
 * @param access who may call
 * @param votesPerMinute maximum number of votes of one instance in any minute
 * @param subscriptions limits of subscriptions
 */
public record RpcConfig(
        InetSocketAddress bind,
        HttpLimits http,
        Calls calls,
        Access access,
        int votesPerMinute,
        Subscriptions subscriptions) {
    /** The defaults of operations.md and ledger.md, with this address. */
    public static RpcConfig at(InetSocketAddress bind) {
        return new RpcConfig(bind, HttpLimits.DEFAULT, Calls.DEFAULT, Access.LOCAL, 50, Subscriptions.DEFAULT);
    }

    /**
     * Checks the range.
     *
     * @throws IllegalArgumentException if {@code votesPerMinute} is not from 1 to 1,000,000
     */
    public RpcConfig {
        if (votesPerMinute < 1 || votesPerMinute > 1_000_000) {
            throw new IllegalArgumentException("votes per minute must be between 1 and 1000000, not " + votesPerMinute);
        }
    }

    /** A copy with other HTTP limits. */
    public RpcConfig withHttp(HttpLimits other) {
        return new RpcConfig(bind, other, calls, access, votesPerMinute, subscriptions);
    }

    /** A copy with other limits of calls. */
    public RpcConfig withCalls(Calls other) {
        return new RpcConfig(bind, http, other, access, votesPerMinute, subscriptions);
    }

    /** A copy with other access rules. */
    public RpcConfig withAccess(Access other) {
        return new RpcConfig(bind, http, calls, other, votesPerMinute, subscriptions);
    }

    /** A copy with another maximum of votes per minute. */
    public RpcConfig withVotesPerMinute(int other) {
        return new RpcConfig(bind, http, calls, access, other, subscriptions);
    }

    /** A copy with other limits of subscriptions. */
    public RpcConfig withSubscriptions(Subscriptions other) {
        return new RpcConfig(bind, http, calls, access, votesPerMinute, other);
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
     * @param waiting maximum number of calls waiting for a transaction signed by the node to become final, and the same number
     *     for transactions signed by clients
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
     * @param token bearer token that every call must have, if set
     * @param operator bearer token that unsafe methods need, if set; these sign with the node's keys or change the node
     * @param unsafe whether callers on other machines may run unsafe methods
     */
    public record Access(
            Set<String> hosts, Set<String> origins, Optional<String> token, Optional<String> operator, boolean unsafe) {
        /** Only this machine's own host names, no foreign web pages, no token. */
        public static final Access LOCAL = new Access(Set.of(), Set.of(), Optional.empty(), Optional.empty(), false);

        /**
         * Copies the sets.
         *
         * @throws IllegalArgumentException if a token is an empty string
         */
        public Access {
            hosts = Set.copyOf(hosts);
            origins = Set.copyOf(origins);
            if (token.equals(Optional.of("")) || operator.equals(Optional.of(""))) {
                throw new IllegalArgumentException("the RPC token must not be empty");
            }
        }

        /** A copy that allows or forbids unsafe methods for callers on other machines. */
        public Access withUnsafe(boolean other) {
            return new Access(hosts, origins, token, operator, other);
        }

        /** A copy with this operator token. */
        public Access withOperator(String secret) {
            return new Access(hosts, origins, token, Optional.of(secret), unsafe);
        }

        @Override
        public String toString() {
            return "Access[hosts=" + hosts + ", origins=" + origins + ", token=" + (token.isPresent() ? "set" : "none")
                    + ", operator=" + (operator.isPresent() ? "set" : "none") + ", unsafe=" + unsafe + "]";
        }
    }
}
