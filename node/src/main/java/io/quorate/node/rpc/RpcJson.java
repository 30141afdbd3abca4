package io.quorate.node.rpc;

import io.quorate.api.json.UntrustedJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.PrintableText;
import io.quorate.api.text.Syntax;
import java.io.IOException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Parses JSON within limits, and serializes it. */
public final class RpcJson {
    private static final int MAX_DEPTH = 32;
    private static final int MAX_STRING = 256 * 1024;
    private static final int MAX_NAME = 256;
    private static final int MAX_NUMBER = 64;

    /**
     * Bounds the memory of a parsed body to a few MiB: a token of two bytes, such as an empty object, takes 50 or more.
     */
    private static final int MAX_TOKENS = 32_768;

    private static final ObjectMapper MAPPER = JsonMapper.builder(UntrustedJson.factory(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(MAX_STRING)
                    .maxNameLength(MAX_NAME)
                    .maxNumberLength(MAX_NUMBER)
                    .maxTokenCount(MAX_TOKENS)
                    .build()))
            // Ids must be echoed exactly as received.
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private RpcJson() {}

    /**
     * Parses one document in UTF-8.
     *
     * @throws RpcException if it is malformed, has a duplicate key, or exceeds a limit
     */
    public static JsonNode read(byte[] document) throws RpcException {
        JsonNode node;
        try {
            node = UntrustedJson.read(MAPPER, document);
        } catch (JacksonException e) {
            String kind = e instanceof StreamConstraintsException ? "the request exceeds a limit: " : "invalid JSON: ";
            throw RpcError.of(ErrorCode.PARSE_ERROR, kind + shortened(Syntax.reason(e)))
                    .asException();
        } catch (NumberFormatException e) {
            throw RpcError.of(ErrorCode.PARSE_ERROR, "invalid JSON: exponent too large")
                    .asException();
        } catch (IOException e) {
            // Invalid UTF-8.
            throw RpcError.of(ErrorCode.PARSE_ERROR, "invalid JSON: not UTF-8").asException();
        }
        if (node == null || node.isMissingNode()) {
            throw RpcError.of(ErrorCode.PARSE_ERROR, "the body is empty").asException();
        }
        return node;
    }

    private static String shortened(String line) {
        return PrintableText.ascii(line.length() <= 200 ? line : line.substring(0, 200));
    }

    /** Serializes one document. */
    public static byte[] write(JsonNode node) {
        return MAPPER.writeValueAsBytes(node);
    }
}
