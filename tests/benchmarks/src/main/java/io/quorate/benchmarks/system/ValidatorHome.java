package io.quorate.benchmarks.system;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import io.quorate.api.json.Json;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.identity.PeerIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A validator's directory, laid out as {@code quorate testnet} does it, and its loopback ports.
 *
 * @param publicPort the port that its peers dial, which is that of its {@link DelayProxy} if it has one
 */
record ValidatorHome(Path directory, int port, int publicPort, int rpcPort, int metricsPort) {
    String name() {
        return String.valueOf(directory.getFileName());
    }

    Path settings() {
        return directory.resolve("node.toml");
    }

    Path basePath() {
        return directory.resolve("data");
    }

    String url() {
        return "http://127.0.0.1:" + rpcPort;
    }

    private String publicAddress() {
        return "/ip4/127.0.0.1/tcp/" + publicPort;
    }

    String asBootnode(PublicKey nodeKey) {
        return publicAddress() + "/p2p/" + PeerIds.of(nodeKey);
    }

    /** Writes the settings that all validators need, and further ones, which take precedence. */
    void writeSettings(List<String> bootnodes, Map<String, ?> further) throws IOException {
        ObjectNode all = Json.object()
                .put("validator", true)
                .put("name", name())
                .put("base-path", basePath().toString())
                .put("listen-addr", "127.0.0.1")
                .put("port", port)
                .put("rpc-port", rpcPort)
                .put("prometheus-port", metricsPort);
        bootnodes.forEach(all.putArray("bootnodes")::add);
        if (publicPort != port) {
            // Otherwise peers would learn the direct address.
            all.putArray("public-addr").add(publicAddress());
        }
        further.forEach(all::putPOJO);
        Files.createDirectories(directory);
        new TomlMapper().writeValue(settings().toFile(), all);
    }

    /** The options with which {@code quorate bench} signs as this validator's member. Development keys need none. */
    List<String> keyOptions() {
        List<String> options = new ArrayList<>();
        Path key = basePath().resolve("keystore/operator.json");
        if (Files.exists(key)) {
            options.addAll(List.of("--key-file", key.toString()));
        }
        Path passphrase = directory.resolve("passphrase");
        if (Files.exists(passphrase)) {
            options.addAll(List.of("--passphrase-file", passphrase.toString()));
        }
        return options;
    }
}
