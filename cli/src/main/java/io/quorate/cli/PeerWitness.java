package io.quorate.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.Consistency;
import io.quorate.client.RpcErrorException;
import io.quorate.node.config.OperatorException;
import io.quorate.node.rpc.ErrorCode;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.evidence.Witness;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Reads a running node's chain and certificates for the forensics, over RPC. The node may lie: answers that are
 * malformed, out of order or endless end the examination with an error that names the node.
 */
final class PeerWitness implements Witness {
    /** Maximum number of certificates in one call. */
    private static final int PAGE = 128;
    /** More certificates than a day of rounds can produce. */
    private static final long MAX_CERTIFICATES = 20_000_000;

    /** Number of penalties in one call: their blocks are read for it. */
    private static final int PENALTIES = 10;

    private static final int MAX_PENALTIES = 10_000;
    private static final int ATTEMPTS = 3;
    private static final long RETRY_DELAY_MILLIS = 500;

    private final RpcClient client;
    private final Optional<JsonNode> head;
    /** The node's round at the start. Later certificates are ignored, because the node keeps running. */
    private final Round end;
    /** Certificates of the newest round so far. The next page starts with the same round and repeats them. */
    private final Map<VoteKind, Certificate> newestByKind = new EnumMap<>(VoteKind.class);

    private Round newest = Round.GENESIS;
    private long certificateCount;
    /** Counts only the time of this node's calls, so that a slow node cannot have another one blamed. */
    private Duration remaining;

    /**
     * Connects to a node, and reads its head.
     *
     * @param timeout for all calls to the node together
     * @throws OperatorException if the node does not answer, or is of another chain
     */
    PeerWitness(RpcClient client, ChainId chain, Duration timeout) {
        this.remaining = timeout;
        this.client = client.with(Consistency.STALE); // a forked chain has usually halted
        JsonNode summary =
                ask("system.get_state", CliJson.object().put("limit", 0)).orElseGet(CliJson::object);
        if (!summary.path("summary").path("chainId").asText().equals(chain.toString())) {
            throw OperatorException.failure(
                    "the node at " + client.shown() + " is of another chain: give the genesis file of its chain");
        }
        this.head = ask("chain.head", CliJson.object());
        if (oldest().isAfter(head().orElse(Height.ZERO))) {
            throw invalidAnswer("it has no block that it says it has");
        }
        JsonNode state = ask("consensus.state", CliJson.object()).orElseGet(CliJson::object);
        this.end = parse(() -> Round.of(number(state, "epoch"), number(state, "view")));
    }

    @Override
    public Optional<Height> head() {
        return head.map(known -> parse(() -> new Height(number(known, "height"))));
    }

    @Override
    public Height oldest() {
        return head.map(known -> parse(() -> new Height(number(known, "oldestHeight"))))
                .orElse(Height.ZERO);
    }

    @Override
    public Optional<BlockHeader> header(Height height) {
        return ask(
                        "chain.block",
                        CliJson.object().put("height", height.number()).put("limit", 0))
                .map(block -> parse(() -> BlockHeader.fromBytes(bytes(block, "header"))));
    }

    @Override
    public Optional<Start> epoch(Epoch epoch) {
        return ask("chain.epoch", CliJson.object().put("epoch", epoch.number()))
                .map(start -> parse(() -> new Start(
                        new Height(number(start, "height")),
                        StoredForms.validatorSet(bytes(start, "validators")),
                        proof(start))));
    }

    private static Optional<Proof> proof(JsonNode start) {
        return start.has("header") && start.has("finalization")
                ? Optional.of(new Proof(
                        BlockHeader.fromBytes(bytes(start, "header")),
                        StoredForms.certificate(bytes(start, "finalization"))))
                : Optional.empty();
    }

    @Override
    public List<Certificate> certificates(Round from, int limit) {
        ObjectNode wanted = CliJson.object()
                .put("epoch", from.epoch().number())
                .put("view", from.view().number())
                .put("limit", Math.min(limit, PAGE));
        JsonNode answer = ask("consensus.certificates", wanted).orElseGet(CliJson::object);
        List<Certificate> certificates = new ArrayList<>();
        for (JsonNode one : answer.path("certificates")) {
            Certificate certificate = parse(() -> StoredForms.certificate(bytes(one, "certificate")));
            if (certificate.round().isAfter(end)) {
                break;
            }
            checkOrder(certificate, from);
            certificates.add(certificate);
        }
        return certificates;
    }

    @Override
    public List<Evidence> recorded() {
        List<Evidence> recorded = new ArrayList<>();
        for (int offset = 0; offset < MAX_PENALTIES; offset += PENALTIES) {
            ObjectNode page = CliJson.object()
                    .put("offset", offset)
                    .put("limit", PENALTIES)
                    .put("proofs", true);
            JsonNode penalties =
                    ask("consensus.evidence", page).orElseGet(CliJson::object).path("penalties");
            for (JsonNode penalty : penalties) {
                if (penalty.has("bytes")) {
                    recorded.add(parse(() -> StoredForms.evidence(bytes(penalty, "bytes"))));
                }
            }
            if (penalties.size() < PENALTIES) {
                break;
            }
        }
        return recorded;
    }

    /**
     * Checks that the certificates are in order, with at most one for each round and kind, so that paging makes
     * progress.
     */
    private void checkOrder(Certificate certificate, Round from) {
        if (certificate.round().isAfter(newest)) {
            newest = certificate.round();
            newestByKind.clear();
        }
        Certificate known = newestByKind.putIfAbsent(certificate.kind(), certificate);
        boolean isInOrder = certificate.round().equals(newest) && !from.isAfter(newest);
        if (!isInOrder || (known != null && !known.equals(certificate)) || ++certificateCount > MAX_CERTIFICATES) {
            throw invalidAnswer("its certificates have no order or no end");
        }
    }

    /**
     * Makes a call; empty if the node has nothing of what was asked for. Retries if the node is busy or unreachable for
     * a moment.
     */
    private Optional<JsonNode> ask(String method, ObjectNode parameters) {
        try {
            for (int left = ATTEMPTS; ; left--) {
                try {
                    return Optional.of(call(method, parameters));
                } catch (RpcErrorException e) {
                    if (e.code() == ErrorCode.NOT_FOUND.number()) {
                        return Optional.empty();
                    }
                    if (left == 1) {
                        throw OperatorException.failure(
                                method + " of the node at " + client.shown() + ": " + e.getMessage(), e);
                    }
                } catch (IOException e) {
                    if (left == 1) {
                        throw client.unreachable(e);
                    }
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
                remaining = remaining.minusMillis(RETRY_DELAY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw OperatorException.failure("interrupted", e);
        }
    }

    private JsonNode call(String method, ObjectNode parameters)
            throws RpcErrorException, IOException, InterruptedException {
        if (remaining.compareTo(Duration.ZERO) <= 0) {
            throw OperatorException.failure("timeout while reading the node at " + client.shown()
                    + ": raise --timeout, or leave that node out");
        }
        long start = System.nanoTime();
        try {
            return client.within(remaining).tryCall(method, parameters);
        } finally {
            remaining = remaining.minusNanos(System.nanoTime() - start);
        }
    }

    private interface Reading<T> {
        T read();
    }

    private <T> T parse(Reading<T> reading) {
        try {
            return reading.read();
        } catch (IllegalArgumentException e) {
            throw invalidAnswer(String.valueOf(e.getMessage()));
        }
    }

    private OperatorException invalidAnswer(String why) {
        return OperatorException.failure(
                "the node at " + client.shown() + " answers what no honest node would: " + why + "; leave it out");
    }

    private static long number(JsonNode from, String field) {
        return from.path(field).asLong(-1);
    }

    private static String text(JsonNode from, String field) {
        return from.path(field).asText();
    }

    private static byte[] bytes(JsonNode from, String field) {
        return HexFormat.of().parseHex(text(from, field));
    }
}
