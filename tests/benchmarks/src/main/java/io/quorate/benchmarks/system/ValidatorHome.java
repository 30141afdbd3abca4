package io.quorate.benchmarks.system;

import io.quorate.api.json.Json;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.identity.PeerIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.toml.TomlMapper;

/** A validator's directory, laid out as {@code quorate testnet} does it, and its loopback ports. */
record ValidatorHome(Path directory, int port, int rpcPort, int metricsPort) {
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

    String asBootnode(PublicKey nodeKey) {
        return "/ip4/127.0.0.1/tcp/" + port + "/p2p/" + PeerIds.of(nodeKey);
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
        further.forEach(all::putPOJO);
        Files.createDirectories(directory);
        new TomlMapper().writeValue(settings().toFile(), all);
    }
}
