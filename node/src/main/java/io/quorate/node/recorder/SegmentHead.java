package io.quorate.node.recorder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.replica.ReplicaPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The public keys that a replica held when a segment began. Stored as readable JSON.
 *
 * @param started false if the segment's first step starts the replica
 */
record SegmentHead(boolean started, List<PublicKey> validators, Optional<PublicKey> account) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Version of the file format and of the steps' meaning. A replay is exact only with the build that recorded it. */
    private static final int FORMAT = 4;

    SegmentHead {
        validators = List.copyOf(validators);
    }

    static SegmentHead of(ReplicaPorts ports, boolean started) {
        return new SegmentHead(
                started,
                ports.keys().held().stream().map(Signer::publicKey).toList(),
                ports.account().map(Signer::publicKey));
    }

    byte[] toJson() {
        ObjectNode node = JSON.createObjectNode();
        node.put("format", FORMAT);
        ArrayNode keys = node.putArray("validators");
        validators.forEach(key -> keys.add(key.toHex()));
        account.ifPresent(key -> node.put("account", key.toHex()));
        node.put("started", started);
        try {
            return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(node);
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory cannot fail", e);
        }
    }

    /**
     * Reads the file's bytes.
     *
     * @throws IllegalArgumentException if they are not a segment's head
     */
    static SegmentHead fromJson(byte[] bytes) {
        try {
            JsonNode node = JSON.readTree(bytes);
            if (node.path("format").asInt() != FORMAT) {
                throw new IllegalArgumentException("it has format " + node.path("format") + ", and this version reads "
                        + FORMAT + ": use the version of quorate that wrote it");
            }
            List<PublicKey> validators = new ArrayList<>();
            node.path("validators").forEach(key -> validators.add(PublicKey.fromHex(key.asText())));
            return new SegmentHead(node.path("started").asBoolean(), validators, key(node, "account"));
        } catch (IOException e) {
            throw new IllegalArgumentException("it is no JSON", e);
        }
    }

    private static Optional<PublicKey> key(JsonNode node, String name) {
        return Optional.of(node.path(name)).filter(JsonNode::isTextual).map(text -> PublicKey.fromHex(text.asText()));
    }
}
