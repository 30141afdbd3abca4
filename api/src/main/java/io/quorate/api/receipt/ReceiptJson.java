package io.quorate.api.receipt;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.json.UntrustedJson;
import io.quorate.crypto.file.TextFile;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Reads and writes receipts as JSON. White space, the order of members and the escapes in strings are free. Otherwise a
 * receipt has one accepted form: lower-case hexadecimal digits, plain integers, and no unknown or repeated member.
 */
public final class ReceiptJson {
    /** Maximum length of the JSON, in bytes. */
    public static final int MAX_BYTES = 16 * 1024 * 1024;

    /**
     * Maximum number of JSON tokens, above that of any receipt. Limits memory, since each token takes at least about 50
     * bytes.
     */
    public static final int MAX_TOKENS = 1 << 20;

    private static final JsonMapper MAPPER = JsonMapper.builder(UntrustedJson.factory(StreamReadConstraints.builder()
                    .maxDocumentLength(MAX_BYTES)
                    .maxNestingDepth(16)
                    .maxStringLength(2 * Receipt.MAX_CONTENT_BYTES)
                    .maxNameLength(64)
                    .maxNumberLength(20)
                    .maxTokenCount(MAX_TOKENS)
                    .build()))
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static final ObjectWriter WRITER = MAPPER.writer(printer());

    private ReceiptJson() {}

    private static DefaultPrettyPrinter printer() {
        DefaultIndenter indent = new DefaultIndenter("  ", "\n");
        return new DefaultPrettyPrinter(Separators.createDefaultInstance()
                        .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                        .withObjectEmptySeparator("")
                        .withArrayEmptySeparator(""))
                .withObjectIndenter(indent)
                .withArrayIndenter(indent);
    }

    public static byte[] write(Receipt receipt) {
        try {
            return WRITER.writeValueAsString(tree(receipt)).concat("\n").getBytes(StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("cannot write a JSON tree", e);
        }
    }

    /** Converts a receipt to a JSON object that can be embedded in a larger one. */
    public static ObjectNode tree(Receipt receipt) {
        return Json.of(ReceiptTree.of(receipt));
    }

    /**
     * Reads a receipt. Checks only the format; the receipt is not verified.
     *
     * @throws IllegalArgumentException with a reason, if the bytes are not a formatting of what {@link #write}
     *     produces
     */
    public static Receipt read(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("larger than " + MAX_BYTES + " bytes");
        }
        TextFile.requireNoMark(bytes);
        JsonNode json = parse(bytes);
        Receipt receipt = of(json);
        // Otherwise a member that the checks ignore could tell a reader of the file something else.
        if (!parse(write(receipt)).equals(json)) {
            throw new IllegalArgumentException("a value is not in canonical form, or contradicts another");
        }
        return receipt;
    }

    private static JsonNode parse(byte[] bytes) {
        try {
            return UntrustedJson.read(MAPPER, bytes);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid JSON: " + firstLine(e.getOriginalMessage()), e);
        } catch (IOException e) {
            throw new IllegalArgumentException("invalid JSON: not UTF-8", e);
        }
    }

    private static String firstLine(String message) {
        String line = message.lines().findFirst().orElse("");
        return line.substring(0, Math.min(line.length(), 200)).replaceAll("[^\\x20-\\x7e]", "?");
    }

    /**
     * Reads a receipt that is part of a larger JSON document, in any formatting.
     *
     * @throws IllegalArgumentException with a reason, if the node is not a receipt
     */
    public static Receipt of(JsonNode node) {
        // receipts.md, The JSON form: the limits are those of the binary form, so both forms get one verdict
        return StoredForms.receipt(
                StoredForms.encode(Json.parse(node, ReceiptTree.class).toReceipt()));
    }
}
