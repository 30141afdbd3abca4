package io.quorate.sdk;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.client.QuorateClient;
import io.quorate.modules.log.LogNames;
import io.quorate.protocol.types.Genesis;
import java.time.Duration;
import java.util.Objects;

/**
 * A client of one chain. It is thread-safe, and a program needs only one.
 *
 * <pre>{@code
 * try (Quorate quorate = Quorate.builder().urls("http://127.0.0.1:9944").developmentChain("local4").build()) {
 *     Log log = quorate.log("@shared");
 *     long index = log.append("order 17 placed").join().index();
 *     System.out.println(log.get(index).orElseThrow().text());
 * }
 * }</pre>
 *
 * <p>Every call fails over between the nodes, and is repeated until the {@linkplain QuorateBuilder#timeout timeout} where that is safe and
 * may help. It then throws a {@link QuorateException}. A wrong argument is an {@link IllegalArgumentException}, and nothing is sent.
 */
public final class Quorate implements AutoCloseable {
    private final ChainAccess chain;
    private final Signing signing;
    private final Producer producer;

    Quorate(ChainAccess chain, Signing signing, Producer producer) {
        this.chain = chain;
        this.signing = signing;
        this.producer = producer;
    }

    /** Begins the settings of a new client. */
    public static QuorateBuilder builder() {
        return new QuorateBuilder();
    }

    /**
     * A log of this chain, which need not exist yet. This sends nothing, and costs little.
     *
     * @param name {@code MEMBER/NAME}, or {@code @NAME} for a shared log
     */
    public Log log(String name) {
        return new Log(chain, producer, LogNames.require(Objects.requireNonNull(name, "name")), AppendConditions.NONE);
    }

    /** The key-value store. */
    public KeyValueStore store() {
        return new KeyValueStore(chain, signing, chain.client(), chain.reader());
    }

    /** The genesis against which this client verifies. */
    public Genesis genesis() {
        return chain.genesis();
    }

    /** The underlying client, for any other method or transaction. It shares this one's sockets, but neither repeats calls nor verifies. */
    public QuorateClient rpc() {
        return chain.client();
    }

    /**
     * Waits until all appends that have begun before this call have their outcome, and their callbacks have returned.
     *
     * @throws QuorateException if an append has failed and was not repeated with its id. It is thrown once: see {@link Log}
     * @throws IllegalStateException if it is called from the callback of an append
     */
    public void flush() {
        producer.flush();
    }

    /**
     * Like {@link #flush()}, but waits no longer than this. It withdraws nothing: after the limit, the client goes on with the pending appends,
     * their futures get their outcomes, and a later flush or close throws any failure.
     *
     * @throws QuorateException with the reason {@link QuorateException.Reason#TIMED_OUT} if the limit has passed
     */
    public void flush(Duration limit) {
        producer.flush(TimeLimit.of(limit));
    }

    /**
     * Refuses further appends, {@linkplain #flush() flushes}, and then closes the client's sockets and ends its threads. The calls of other
     * threads fail with the reason {@link QuorateException.Reason#CLOSED}.
     */
    @Override
    public void close() {
        producer.close(TimeLimit.none(), chain.client()::close);
    }

    /**
     * Like {@link #close()}, but gives up the appends that have no outcome after this time, which may be zero. Their futures fail with an {@link
     * AppendException} whose reason is {@code CLOSED}. Its {@link QuorateException#mayHaveTakenEffect mayHaveTakenEffect} is false if the entry
     * was never sent, and true if it may be in the log or still arrive. A slow callback delays this method by at most one more second, and is left running.
     *
     * @throws QuorateException if an append was given up, or has failed before, as {@link #flush()} does
     */
    public void close(Duration limit) {
        producer.close(TimeLimit.of(limit), chain.client()::close);
    }

    Producer.AppendCounts appends() {
        return producer.counts();
    }
}
