package io.quorate.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ChainAnswers;
import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.api.rpc.KvAnswers.Value;
import io.quorate.api.rpc.ModuleAnswers;
import io.quorate.api.rpc.TransactionAnswers.Report;
import io.quorate.api.text.QuotedName;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A typed client for a node's RPC: submits transactions and fetches receipts that prove their outcome. Thread-safe.
 * All calls but {@link #submitAsync} block until the node answers or the connection's timeout expires.
 *
 * <p>Only what {@link OfflineVerifier} has verified is proven; everything else relies on the node. A complete program
 * is VoteAndVerify in examples/java. Every method throws {@link RpcErrorException} if the node answers with an error, and
 * {@link IOException} if there is no answer in time or the answer is malformed.
 */
public record QuorateClient(RpcConnection connection) implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * Maximum accepted lead of the chain's time over this machine's clock. Honest validators stay within 2 s of theirs.
     */
    private static final Duration MAX_CLOCK_LEAD = Duration.ofMinutes(1);

    /**
     * Creates a client for the node at a URL. If it is unreachable or stale, the client fails over to the next of
     * {@code others}: see {@link RpcConnection}.
     *
     * @throws IllegalArgumentException if one is not an HTTP URL
     */
    public static QuorateClient at(String url, String... others) {
        List<RpcConnection.Node> nodes = Stream.concat(Stream.of(url), Stream.of(others))
                .map(each -> new RpcConnection.Node(each, Optional.empty()))
                .toList();
        return new QuorateClient(new RpcConnection(nodes, TIMEOUT));
    }

    /** A view of this client whose reads have another consistency. */
    public QuorateClient with(Consistency level) {
        return new QuorateClient(connection.with(level));
    }

    /** Closes the {@linkplain RpcConnection#close connection}, which the views of this client share. */
    @Override
    public void close() {
        connection.close();
    }

    /** Reads a key of the key-value store, and trusts the node. {@link VerifyingReader#get} does not. */
    public Reading get(String key) throws RpcErrorException, IOException, InterruptedException {
        try {
            Value found = call("kv.get", Json.object().put("key", key), Value.class);
            return new Reading(
                    Optional.of(found.valueHex()),
                    found.asOf().height(),
                    found.asOf().timeMillis());
        } catch (RpcErrorException e) {
            if (e.code() == RpcErrorException.NOT_FOUND) {
                AsOf asOf = bind(() -> Json.parseAnswer(e.details().path("asOf"), AsOf.class));
                return new Reading(Optional.empty(), asOf.height(), asOf.timeMillis());
            }
            throw e;
        }
    }

    /** The id of the node's chain, as reported by the node. Compute it from the genesis file if you have that. */
    public ChainId chain() throws RpcErrorException, IOException, InterruptedException {
        Head head = with(Consistency.STALE).call("chain.head", Json.object(), Head.class);
        return bind(() -> BlockHeader.fromBytes(head.header().header().toBytes()))
                .chain();
    }

    /**
     * The time of the newest finalized block. It does not advance while no block is finalized.
     *
     * @throws IOException also if the time is too far ahead of this machine's clock: with a forged time, a node could
     *     extend the life of transactions at will
     */
    public BlockTime time() throws RpcErrorException, IOException, InterruptedException {
        BlockTime time = call("chain.head", Json.object(), Head.class).header().timeMillis();
        if (time.isAfter(clock().plus(MAX_CLOCK_LEAD))) {
            throw new IOException("the node reports block time " + Instant.ofEpochMilli(time.millis()) + ", more than "
                    + MAX_CLOCK_LEAD.toSeconds()
                    + " s ahead of the local clock: correct the local clock or try another node. If the"
                    + " validators' clocks ran fast in the past, block time will not advance until "
                    + Instant.ofEpochMilli(time.millis()));
        }
        return time;
    }

    /**
     * The expiry for a transaction with a lifetime of at most an hour. It is counted from the time of the newest
     * finalized block or from this machine's clock, whichever is later, since the last block may be old after an
     * outage.
     */
    public BlockTime expiry(Duration lifetime) throws RpcErrorException, IOException, InterruptedException {
        return BlockTime.max(with(Consistency.STALE).time(), clock()).plus(lifetime);
    }

    private static BlockTime clock() {
        return new BlockTime(System.currentTimeMillis());
    }

    /**
     * Submits a transaction and waits until it is final. May be called again with the same transaction, at any node: it
     * executes at most once.
     *
     * @param wait maximum time to wait, up to a minute; zero does not wait
     */
    public Submission submit(Transaction transaction, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        return submitting(transaction, wait).run();
    }

    /**
     * Like {@link #submit}, but does not block. The future fails with the exceptions that {@code submit} throws.
     * Cancelling it ends the wait, but the transaction may still execute. {@link RpcConnection#callAsync} says how many
     * calls may be pending.
     *
     * @param wait maximum time for which the nodes wait for finality, up to a minute
     * @param executor completes the future, and so runs its callbacks
     */
    public CompletableFuture<Submission> submitAsync(Transaction transaction, Duration wait, Executor executor) {
        return BackgroundCall.start(submitting(transaction, wait), executor);
    }

    private CheckedRead<Submission> submitting(Transaction transaction, Duration wait) {
        ObjectNode parameters = RpcConnection.parameters()
                .set("transaction", Json.parameter(transaction.bytes()))
                .put("waitMillis", wait.toMillis());
        FailoverCall call = connection.newCall("tx.submit", parameters, wait);
        return () -> submission(transaction.id(), call.run());
    }

    /**
     * The status of a transaction, after waiting for it if it may still execute. Use it after
     * {@link Submission.Pending}, as often as needed. The transaction may have been submitted by another client or to
     * another node.
     *
     * @param wait maximum time to wait, up to a minute; zero does not wait
     */
    public Submission await(Transaction transaction, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        return await(transaction.id(), Optional.of(transaction.expiry()), wait);
    }

    /**
     * Like {@link #await(Transaction, Duration)}, by the transaction's id.
     *
     * @param expiry the transaction's exact expiry. Without it, one that the node does not find may be
     *     {@link Submission.Unknown}
     */
    public Submission await(TransactionId id, Optional<BlockTime> expiry, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters =
                RpcConnection.parameters().put("id", id.toString()).put("timeoutMillis", wait.toMillis());
        expiry.ifPresent(time -> parameters.put("expiryMillis", time.millis()));
        return submission(id, connection.call("tx.wait", parameters, wait));
    }

    /**
     * Fetches a receipt about an entry of the newest state or about a transaction. Checks that the receipt is about the
     * requested subject, but does not verify it: use {@link OfflineVerifier}.
     *
     * @param from the height of the trusted block at which the proof begins; genesis if absent
     */
    public Receipt receipt(About about, Optional<Height> from)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = about.parameters();
        from.ifPresent(height -> parameters.put("from", height.number()));
        Receipt receipt;
        try {
            receipt = Json.parseAnswer(call("chain.receipt", parameters), ChainAnswers.EncodedReceipt.class)
                    .decode();
        } catch (IllegalArgumentException e) {
            throw (IOException)
                    new UnprovenException("the node sent a malformed receipt: " + e.getMessage()).initCause(e);
        }
        if (!about.fits(receipt.claim())) {
            throw new UnprovenException("the node's receipt does not match the request");
        }
        connection.reported().add(receipt.proven().height().number());
        return receipt;
    }

    /** A read that checks what the node has answered. */
    public interface CheckedRead<T> {
        /**
         * Makes the read.
         *
         * @throws UnprovenException if the answer is false
         */
        T run() throws RpcErrorException, IOException, InterruptedException;
    }

    /**
     * Makes a read, and repeats it at each further node for as long as it ends with a refused proof, or with an error that is only one
     * node's word. If all nodes fail, it throws the last failure.
     *
     * @param endsRead whether an error is thrown at once, because the read has proven it or the caller will
     */
    public <T> T atAnyNode(CheckedRead<T> read, Predicate<RpcErrorException> endsRead)
            throws RpcErrorException, IOException, InterruptedException {
        for (int others = connection.urls().size() - 1; others > 0; others--) {
            try {
                return read.run();
            } catch (UnprovenException | HistoryChangedException e) {
                connection.failOverAfter(e);
            } catch (RpcErrorException e) {
                // After an error that is specific to a node, the call has tried the others already.
                if (e.isNodeSpecific() || endsRead.test(e)) {
                    throw e;
                }
                connection.failOver();
            }
        }
        return read.run();
    }

    /**
     * Queries a module. If the module rejects the query, its code is the {@code data("code")} of the error.
     *
     * @param request a message of the module's query type
     * @param prototype the default instance of the expected answer's type
     */
    public <A extends Message> A query(String module, Message request, A prototype)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = Json.object().put("module", module).set("query", ProtoJson.of(request));
        ModuleAnswers.Answered answer = call("module.query", parameters, ModuleAnswers.Answered.class);
        String expected = prototype.getDescriptorForType().getFullName();
        if (!answer.type().equals(expected)) {
            throw new IOException(
                    "unexpected response type " + QuotedName.shown(answer.type()) + ", expected " + expected);
        }
        return bind(() -> Encoding.decode(prototype, answer.encoded().toBytes()));
    }

    /** The schemas of the modules, as the node reports them. Take them from the genesis file if you have that. */
    public ModuleSchemas schemas() throws RpcErrorException, IOException, InterruptedException {
        ModuleAnswers.Modules all = call("module.list", Json.object(), ModuleAnswers.Modules.class);
        List<ModuleSchema<?, ?, ?, ?>> schemas = new ArrayList<>();
        for (ModuleAnswers.Description module : all.modules()) {
            ModuleSchema<?, ?, ?, ?> reported = bind(
                    () -> SchemaCodec.decode(ByteString.copyFrom(module.schema().toBytes())));
            // A node must not be able to change what a call of a built-in module means. Any other name may be a jar's.
            if (ModuleCatalogue.isReserved(reported.name())) {
                Applications.modules()
                        .schemas()
                        .closestTo(reported.name(), reported.version())
                        .ifPresent(schemas::add);
            } else {
                schemas.add(reported);
            }
        }
        return ModuleSchemas.of(schemas);
    }

    /** Calls any method, and binds its result to one of the records in {@code io.quorate.api.rpc}. */
    public <T extends Record> T call(String method, ObjectNode parameters, Class<T> type)
            throws RpcErrorException, IOException, InterruptedException {
        return call(method, parameters, Duration.ZERO, type);
    }

    /** The same for a method that makes the node wait. The time {@code wait} is added to the connection's timeout. */
    public <T extends Record> T call(String method, ObjectNode parameters, Duration wait, Class<T> type)
            throws RpcErrorException, IOException, InterruptedException {
        JsonNode answer = connection.callLean(method, parameters, wait);
        return bind(() -> Json.parseAnswer(answer, type));
    }

    private JsonNode call(String method, ObjectNode parameters)
            throws RpcErrorException, IOException, InterruptedException {
        return connection.call(method, parameters, Duration.ZERO);
    }

    private static Submission submission(TransactionId id, JsonNode answer) throws IOException {
        Report report = bind(() -> Json.parseAnswer(answer, Report.class));
        if (!report.id().equals(id)) {
            throw new IOException("the response is for a different transaction");
        }
        if (report.receipt().isPresent()) {
            Height height = report.height().orElseThrow(() -> new IOException("malformed response: missing height"));
            return new Submission.Final(
                    id,
                    height,
                    bind(() -> report.receipt().orElseThrow().result().toResult(id)));
        }
        return switch (report.status()) {
            case EXECUTED -> new Submission.Pruned(id);
            case PENDING -> new Submission.Pending(id, report.leftOut());
            case EXPIRED -> new Submission.Expired(id, report.leftOut());
            case UNKNOWN -> new Submission.Unknown(id);
        };
    }

    private static <T> T bind(Supplier<T> reader) throws IOException {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            throw new IOException("malformed response: " + e.getMessage(), e);
        }
    }
}
