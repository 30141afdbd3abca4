package io.quorate.client;

import io.quorate.api.receipt.ReceiptJson;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.protocol.types.Bytes;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A typed client for a node's RPC: submits transactions and fetches receipts that prove their outcome. Thread-safe.
 * Calls block until the node answers or the connection's timeout expires.
 *
 * <pre>{@code
 * QuorateClient client = QuorateClient.at(arguments[0]);
 * Genesis genesis = GenesisFormat.read(Path.of(arguments[1]));
 *
 * SignatureScheme ed25519 = SignatureSchemes.ed25519();
 * Signer signer = ed25519.signer(ed25519.generateSeed(new SecureRandom()));
 *
 * Transaction transaction = new TransactionBuilder(genesis.chain(), client.expiry(Duration.ofMinutes(2)))
 *         .add(new QuorumOperation.RegisterInstance("program-1"))
 *         .add(new QuorumOperation.CastVote("program-1", "deploy", "yes", Optional.of(1)))
 *         .sign(signer);
 * Submission submission = client.submit(transaction, Duration.ofSeconds(30));
 *
 * OfflineVerifier verifier = new OfflineVerifier(genesis);
 * Receipt receipt = client.receipt(new About.Decision("deploy"), Optional.empty());
 * Outcome outcome = verifier.verify(receipt, Optional.empty());
 * }</pre>
 *
 * <p>Only the verified outcome at the end is proven; everything else relies on the node. Every method throws {@link
 * RpcErrorException} if the node answers with an error, and {@link IOException} if there is no answer in time or the
 * answer is malformed.
 */
public record QuorateClient(RpcConnection connection) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * Maximum accepted lead of the chain's time over this machine's clock. Honest validators stay within 2 s of theirs.
     */
    private static final Duration MAX_CLOCK_LEAD = Duration.ofMinutes(1);

    /**
     * Creates a client for the node at a URL. If it is unreachable or stale, the client goes on with the next of {@code others}:
     * see {@link RpcConnection}.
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

    /** Reads a key of the key-value store. */
    public Reading get(String key) throws RpcErrorException, IOException, InterruptedException {
        try {
            JsonNode answer = call("kv.get", RpcConnection.parameters().put("key", key));
            return reading(Optional.of(Bytes.of(HexFormat.of().parseHex(text(answer, "valueHex")))), answer);
        } catch (IllegalArgumentException e) {
            throw malformed("valueHex");
        } catch (RpcErrorException e) {
            if (e.code() == RpcErrorException.NOT_FOUND) {
                return reading(Optional.empty(), e.details());
            }
            throw e;
        }
    }

    private static Reading reading(Optional<Bytes> value, JsonNode answer) throws IOException {
        JsonNode asOf = answer.path("asOf");
        return new Reading(value, new Height(count(asOf, "height")), new BlockTime(count(asOf, "timeMillis")));
    }

    /** The id of the node's chain, as reported by the node. Compute it from the genesis file if you have that. */
    public ChainId chain() throws RpcErrorException, IOException, InterruptedException {
        JsonNode state = with(Consistency.STALE)
                .call("system.get_state", RpcConnection.parameters().put("limit", 0));
        return new ChainId(hash(state.path("summary"), "chainId"));
    }

    /**
     * The time of the newest finalized block. It does not advance while no block is finalized.
     *
     * @throws IOException also if the time is too far ahead of this machine's clock: with an invented time, a node
     *     could extend the life of transactions at will
     */
    public BlockTime time() throws RpcErrorException, IOException, InterruptedException {
        JsonNode head = call("chain.head", RpcConnection.parameters());
        BlockTime time = new BlockTime(count(head, "timeMillis"));
        if (time.isAfter(clock().plus(MAX_CLOCK_LEAD))) {
            throw new IOException("the chain's time is said to be " + Instant.ofEpochMilli(time.millis())
                    + ", which is more than " + MAX_CLOCK_LEAD.toSeconds() + " s ahead of this machine's clock: if"
                    + " that is right and the validators' clocks were once fast, block time stands still until "
                    + Instant.ofEpochMilli(time.millis()) + "; if not, correct this clock, or ask another node");
        }
        return time;
    }

    /**
     * The expiry for a transaction that shall live for a duration of at most an hour. It is counted from the time of
     * the newest finalized block or from this machine's clock, whichever is later, since the last block may be old
     * after an outage.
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
        ObjectNode parameters = RpcConnection.parameters()
                .put("transaction", HexFormat.of().formatHex(transaction.bytes()))
                .put("waitMillis", wait.toMillis());
        return submission(transaction.id(), connection.call("tx.submit", parameters, wait));
    }

    /**
     * The status of a transaction, after waiting for it if it may still execute. Use it after {@link Submission.Pending},
     * as often as needed. The transaction may have been submitted by another client or to another node.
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
     * @param expiry the transaction's exact expiry. Without it, one that the node does not find may be {@link Submission.Unknown}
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
     * @param from the height of the pinned block at which the proof begins; genesis if absent
     */
    public Receipt receipt(About about, Optional<Height> from)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = RpcConnection.parameters();
        if (about instanceof About.Decision decision) {
            parameters.put("decision", decision.topic());
        } else if (about instanceof About.Key key) {
            parameters.put("key", key.key());
        } else if (about instanceof About.OfTransaction transaction) {
            parameters.put("tx", transaction.id().toString());
            transaction.expiry().ifPresent(expiry -> parameters.put("expiryMillis", expiry.millis()));
        }
        from.ifPresent(height -> parameters.put("from", height.number()));
        Receipt receipt;
        try {
            receipt = ReceiptJson.of(call("chain.receipt", parameters));
        } catch (IllegalArgumentException e) {
            throw new IOException("the node sent a malformed receipt: " + e.getMessage(), e);
        }
        if (!about.fits(receipt.claim())) {
            throw new IOException("the node's receipt is about something else");
        }
        connection.observe(receipt.proven().height());
        return receipt;
    }

    private JsonNode call(String method, ObjectNode parameters)
            throws RpcErrorException, IOException, InterruptedException {
        return connection.call(method, parameters, Duration.ZERO);
    }

    private static Submission submission(TransactionId id, JsonNode answer) throws IOException {
        requireId(id, answer);
        if (answer.has("receipt")) {
            return new Submission.Final(id, new Height(count(answer, "height")), receipt(id, answer.path("receipt")));
        }
        return switch (text(answer, "status")) {
            case "EXECUTED" -> new Submission.Pruned(id);
            case "PENDING" -> new Submission.Pending(id);
            case "EXPIRED" -> new Submission.Expired(id);
            case "UNKNOWN" -> new Submission.Unknown(id);
            default -> throw malformed("status");
        };
    }

    private static void requireId(TransactionId id, JsonNode answer) throws IOException {
        if (!text(answer, "id").equals(id.toString())) {
            throw new IOException("the answer is about another transaction");
        }
    }

    private static TransactionResult receipt(TransactionId id, JsonNode receipt) throws IOException {
        JsonNode ok = receipt.path("ok");
        if (!ok.isBoolean()) {
            throw malformed("receipt");
        }
        if (!ok.booleanValue()) {
            int operation = (int) Math.min(count(receipt, "operation"), Transaction.MAX_OPERATIONS);
            try {
                return new TransactionResult.Failed(
                        id, operation, text(receipt, "module"), text(receipt, "code"), HexFormat.of().parseHex(text(receipt, "details")));
            } catch (IllegalArgumentException e) {
                throw malformed("details");
            }
        }
        List<byte[]> results = new ArrayList<>();
        for (JsonNode result : receipt.path("results")) {
            try {
                results.add(HexFormat.of().parseHex(result.asText()));
            } catch (IllegalArgumentException e) {
                throw malformed("results");
            }
        }
        return new TransactionResult.Ok(id, results);
    }

    private static String text(JsonNode answer, String member) throws IOException {
        JsonNode value = answer.path(member);
        if (!value.isTextual()) {
            throw malformed(member);
        }
        return value.textValue();
    }

    /** A number that is not negative. */
    private static long count(JsonNode answer, String member) throws IOException {
        long number = number(answer, member);
        if (number < 0) {
            throw malformed(member);
        }
        return number;
    }

    private static long number(JsonNode answer, String member) throws IOException {
        JsonNode value = answer.path(member);
        if (!value.isIntegralNumber() || !value.canConvertToLong()) {
            throw malformed(member);
        }
        return value.longValue();
    }

    private static Hash hash(JsonNode answer, String member) throws IOException {
        try {
            return Hash.fromHex(answer.path(member).asText());
        } catch (IllegalArgumentException e) {
            throw malformed(member);
        }
    }

    private static IOException malformed(String member) {
        return new IOException("the answer has no \"" + member + "\" of the right kind");
    }
}
