package io.quorate.cli.audit;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.BlockPage;
import io.quorate.api.rpc.ChainAnswers.Certificates;
import io.quorate.api.rpc.ChainAnswers.EncodedReceipt;
import io.quorate.api.rpc.ChainAnswers.FirstBlock;
import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.api.rpc.ChainAnswers.Header;
import io.quorate.api.rpc.ChainAnswers.StoredCertificate;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.Faults;
import io.quorate.api.rpc.ConsensusAnswers.Penalty;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.Consistency;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.evidence.Witness;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a running node's chain and certificates for forensics, over RPC. The node may be Byzantine: responses that are
 * malformed, out of order or endless end the examination with an error that names the node.
 */
final class PeerWitness implements Witness, KeyOwners.Prover {
    /** Maximum number of certificates in one call. */
    private static final int CERTIFICATES_PER_PAGE = 128;
    /** More certificates than a day of rounds can produce. */
    private static final long MAX_CERTIFICATES = 20_000_000;

    /** Number of penalties in one call: their blocks are read for it. */
    private static final int PENALTIES_PER_PAGE = 10;

    private static final int MAX_PENALTIES = 10_000;
    private static final int MAX_ATTEMPTS = 3;
    private static final long RETRY_DELAY_MILLIS = 500;

    private final RpcClient client;
    private final Optional<Head> head;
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
     * @throws OperatorException if the node does not answer, or is on a different chain
     */
    PeerWitness(RpcClient client, ChainId chain, Duration timeout) {
        this.remaining = timeout;
        this.client = client.with(Consistency.STALE); // a forked chain has usually halted
        this.head = callWithRetry("chain.head", Json.object(), Head.class);
        if (head.isPresent() && !decode(head.get().header()).chain().equals(chain)) {
            throw OperatorException.failure(
                    "the node at " + client.shown() + " is on a different chain: pass that chain's genesis file");
        }
        if (oldest().isAfter(head().orElse(Height.ZERO))) {
            throw invalidResponse("its oldest block is above its head");
        }
        this.end = callWithRetry("consensus.state", Json.object(), ConsensusReport.class)
                .map(state -> new Round(state.epoch(), state.view()))
                .orElseThrow(() -> invalidResponse("missing consensus state"));
    }

    @Override
    public Optional<Height> head() {
        return head.map(known -> known.header().height());
    }

    @Override
    public Height oldest() {
        return head.map(Head::oldestHeight).orElse(Height.ZERO);
    }

    @Override
    public Optional<BlockHeader> header(Height height) {
        return callWithRetry(
                        "chain.block",
                        Json.object().put("height", height.number()).put("limit", 0),
                        BlockPage.class)
                .map(block -> decode(block.header()));
    }

    private BlockHeader decode(Header reported) {
        return parse(() -> BlockHeader.fromBytes(reported.header().toBytes()));
    }

    @Override
    public Optional<Start> epoch(Epoch epoch) {
        return callWithRetry("chain.epoch", Json.object().put("epoch", epoch.number()), FirstBlock.class)
                .map(start -> parse(() -> new Start(
                        start.height(),
                        StoredForms.validatorSet(start.validators().toBytes()),
                        proof(start))));
    }

    private static Optional<Proof> proof(FirstBlock start) {
        return start.header().isPresent() && start.finalization().isPresent()
                ? Optional.of(new Proof(
                        BlockHeader.fromBytes(start.header().orElseThrow().toBytes()),
                        StoredForms.certificate(
                                start.finalization().orElseThrow().toBytes())))
                : Optional.empty();
    }

    @Override
    public List<Certificate> certificates(Round from, int limit) {
        ObjectNode wanted = Json.object()
                .put("epoch", from.epoch().number())
                .put("view", from.view().number())
                .put("limit", Math.min(limit, CERTIFICATES_PER_PAGE));
        Certificates answer = callWithRetry("consensus.certificates", wanted, Certificates.class)
                .orElse(new Certificates(List.of()));
        List<Certificate> certificates = new ArrayList<>();
        for (StoredCertificate one : answer.certificates()) {
            Certificate certificate =
                    parse(() -> StoredForms.certificate(one.certificate().toBytes()));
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
        for (int offset = 0; offset < MAX_PENALTIES; offset += PENALTIES_PER_PAGE) {
            ObjectNode page = Json.object()
                    .put("offset", offset)
                    .put("limit", PENALTIES_PER_PAGE)
                    .put("proofs", true);
            List<Penalty> penalties = callWithRetry("consensus.evidence", page, Faults.class)
                    .map(Faults::penalties)
                    .orElse(List.of());
            for (Penalty penalty : penalties) {
                if (penalty.bytes().isPresent()) {
                    recorded.add(parse(() ->
                            StoredForms.evidence(penalty.bytes().orElseThrow().toBytes())));
                }
            }
            if (penalties.size() < PENALTIES_PER_PAGE) {
                break;
            }
        }
        return recorded;
    }

    @Override
    public Optional<Receipt> keyOwner(PublicKey key, Optional<Height> from) {
        ObjectNode wanted = Json.object().put("publicKey", key.toHex());
        from.ifPresent(height -> wanted.put("from", height.number()));
        try {
            return callWithRetry("chain.keyOwner", wanted, EncodedReceipt.class).map(answer -> parse(answer::decode));
        } catch (OperatorException e) {
            // A Byzantine node must not suppress the report.
            return Optional.empty();
        }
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
            throw invalidResponse("its certificates are out of order or exceed the limit");
        }
    }

    /** Makes a call; empty on NOT_FOUND. Retries if the node is temporarily overloaded or unreachable. */
    private <T extends Record> Optional<T> callWithRetry(String method, ObjectNode parameters, Class<T> type) {
        try {
            for (int left = MAX_ATTEMPTS; ; left--) {
                try {
                    return Optional.of(call(method, parameters, type));
                } catch (RpcErrorException e) {
                    if (e.code() == ErrorCode.NOT_FOUND.number()) {
                        return Optional.empty();
                    }
                    if (left == 1) {
                        throw OperatorException.failure(
                                method + " failed at " + client.shown() + ": " + e.getMessage(), e);
                    }
                } catch (IOException e) {
                    String reason = client.reasonToRetry(e);
                    if (left == 1) {
                        throw OperatorException.failure(reason, e);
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

    private <T extends Record> T call(String method, ObjectNode parameters, Class<T> type)
            throws RpcErrorException, IOException, InterruptedException {
        if (remaining.compareTo(Duration.ZERO) <= 0) {
            throw OperatorException.failure(
                    "timeout while reading the node at " + client.shown() + ": raise --timeout, or omit that node");
        }
        long start = System.nanoTime();
        try {
            return client.within(remaining).tryCall(method, parameters, type);
        } finally {
            remaining = remaining.minusNanos(System.nanoTime() - start);
        }
    }

    private interface Decoder<T> {
        T read();
    }

    private <T> T parse(Decoder<T> decoder) {
        try {
            return decoder.read();
        } catch (IllegalArgumentException e) {
            throw invalidResponse(String.valueOf(e.getMessage()));
        }
    }

    private OperatorException invalidResponse(String why) {
        return OperatorException.failure("invalid response from " + client.shown() + ": " + why + "; omit this node");
    }
}
