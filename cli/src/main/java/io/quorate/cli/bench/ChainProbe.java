package io.quorate.cli.bench;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the nodes report before a run.
 *
 * @param nodes those that have answered, at least one
 * @param time the later of this machine's clock and the time of their newest final block
 */
record ChainProbe(List<RpcConnection.Node> nodes, ChainId chain, BlockTime time) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Asks each node for its chain.
     *
     * @param notes is told of the nodes that are left out
     * @throws OperatorException if no node answers, or the nodes are on different chains
     */
    static ChainProbe of(List<RpcConnection.Node> all, Consumer<String> notes) throws InterruptedException {
        List<RpcConnection.Node> nodes = new ArrayList<>();
        Set<ChainId> chains = new HashSet<>();
        Map<String, String> failures = new LinkedHashMap<>();
        BlockTime time = new BlockTime(System.currentTimeMillis());
        for (RpcConnection.Node node : all) {
            RpcClient client = new RpcClient(connection(node));
            try {
                chains.add(client.typed("chain.head", QuorateClient::chain));
                time = BlockTime.max(
                        time, client.call("chain.head", Head.class).header().timeMillis());
                nodes.add(node);
            } catch (OperatorException e) {
                failures.put(client.shown(), String.valueOf(e.getMessage()));
            }
        }
        if (nodes.isEmpty()) {
            throw OperatorException.failure(String.join("; ", failures.values()));
        }
        if (chains.size() > 1) {
            throw OperatorException.failure("the --rpc nodes are on different chains: use nodes of a single chain");
        }
        failures.forEach((url, reason) -> notes.accept("continuing without " + url + ": " + reason));
        return new ChainProbe(List.copyOf(nodes), chains.iterator().next(), time);
    }

    static RpcConnection connection(RpcConnection.Node node) {
        return new RpcConnection(List.of(node), TIMEOUT);
    }

    /**
     * Shares keys among at least this many senders.
     *
     * @param given the keys; if there are none, the operator keys of a development chain
     * @throws OperatorException if there is no key, or a given one may not write
     */
    List<BenchSender> senders(List<Signer> given, int count) throws InterruptedException {
        RpcClient client = new RpcClient(connection(nodes.getFirst()));
        List<Signer> signers = new ArrayList<>();
        List<Identity> identities = new ArrayList<>();
        for (Signer signer :
                given.isEmpty() ? developmentKeys(client.call("system.identity", Identity.class)) : given) {
            ObjectNode key =
                    Json.object().put("publicKey", signer.publicKey().address().toHex());
            Identity identity = client.call("system.identity", key, Identity.class);
            if (identity.operator() || !given.isEmpty()) {
                signers.add(signer);
                identities.add(identity);
            }
        }
        if (signers.isEmpty()) {
            throw OperatorException.usage(
                    "only members write to this chain: pass an operator or instance key with --key-file FILE,"
                            + " such as keystore/operator.json in a node's base path");
        }
        SecureRandom random = new SecureRandom();
        return IntStream.range(0, Math.max(count, signers.size()))
                .map(at -> at % signers.size())
                .mapToObj(at -> BenchSender.of(signers.get(at), identities.get(at), random))
                .toList();
    }

    /** The public operator keys, in the signature scheme of the node's own operator key. */
    private static List<Signer> developmentKeys(Identity ofNode) {
        if (!ofNode.development()) {
            return List.of();
        }
        SignatureScheme scheme = SignatureSchemes.IDS.stream()
                .flatMap(id -> SignatureSchemes.byId(id).stream())
                .filter(ofNode.publicKey()::isHashedAddressIn)
                .findFirst()
                .orElseGet(SignatureSchemes::ed25519);
        return Stream.of(DevelopmentKeys.values())
                .map(keys -> keys.operator(scheme).signer())
                .toList();
    }
}
