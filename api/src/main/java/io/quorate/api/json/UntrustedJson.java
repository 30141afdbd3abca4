package io.quorate.api.json;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Parses untrusted JSON. By default Jackson keeps the member names of all documents in one table, and a document with
 * colliding names corrupts that table for all later ones. So no names are kept here. Thread-safe.
 */
public final class UntrustedJson {
    private UntrustedJson() {}

    /** A factory for the mapper of {@link #read}. It refuses duplicate members. */
    public static JsonFactory factory(StreamReadConstraints limits) {
        return JsonFactory.builder()
                .streamReadConstraints(limits)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                .build();
    }

    /**
     * Parses one document; an empty one gives a missing node.
     *
     * @throws tools.jackson.core.JacksonException if it is malformed or exceeds a limit
     * @throws CharacterCodingException if it is not UTF-8
     */
    public static JsonNode read(ObjectMapper mapper, byte[] document) throws CharacterCodingException {
        // Jackson's parser of bytes does not work without the table.
        String text = new String(document, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') >= 0) {
            var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(document)); // throws if malformed
        }
        return mapper.readTree(text);
    }
}
