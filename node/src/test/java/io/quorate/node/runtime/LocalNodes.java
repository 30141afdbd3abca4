package io.quorate.node.runtime;

import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.values.KvOperation;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.Settings;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Starts nodes of the chain {@code local} in this process, each with its own base path and a free port. */
public record LocalNodes(Path directory) {
    /** The configuration of a validator with a development key. */
    public NodeConfig config(DevelopmentKeys keys, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "chain",
                "local",
                "development-key",
                keys.id(),
                "validator",
                "true",
                "base-path",
                directory.resolve(keys.id()).toString(),
                "listen-addr",
                "127.0.0.1",
                "port",
                "0"));
        settings.put("memory", "512MB");
        settings.putAll(more);
        return NodeConfig.of(Settings.of(Optional.empty(), Map.of(), settings), Map.of());
    }

    public static Node start(NodeConfig config) {
        return Node.start(config, () -> NodeKeys.load(config, Map.of()));
    }

    /** The bootnodes setting with the addresses of these nodes. */
    public static Map<String, String> bootnodes(Node... nodes) {
        StringBuilder addresses = new StringBuilder();
        for (Node node : nodes) {
            addresses.append(addresses.isEmpty() ? "" : ",");
            addresses
                    .append("/ip4/127.0.0.1/tcp/")
                    .append(node.port())
                    .append("/p2p/")
                    .append(node.peerId());
        }
        return Map.of("bootnodes", addresses.toString());
    }

    /** Creates a client's transaction that stores one value under its own key. */
    public static Transaction value(NodeService node, int number) {
        BlockTime expiry = new BlockTime(System.currentTimeMillis()).plus(Duration.ofMinutes(2));
        return new TransactionBuilder(node.genesis().chain(), expiry)
                .add(new KvOperation.PutValue("key" + number, Bytes.ofText("value"), Optional.empty()))
                .sign(DevelopmentKeys.DAVE.operator().signer());
    }
}
