package io.quorate.cli.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.client.OfflineVerifier;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the test vectors in docs/spec/vectors, and gives the Java verifier's verdict on cases of their shape. */
public final class Vectors {
    /** The members of a case that say what a verifier must find. */
    public static final List<String> VERDICT = List.of("verdict", "check", "block");

    private static final Path DIRECTORY = Path.of("../docs/spec/vectors");

    private final Map<String, Genesis> chains = new HashMap<>();

    /** The cases of a file, such as {@code receipts}. */
    public static List<ObjectNode> cases(String file) {
        List<ObjectNode> cases =
                Json.read(read(file)).valueStream().map(ObjectNode.class::cast).toList();
        assertThat(cases).as(file).isNotEmpty();
        return cases;
    }

    private static byte[] read(String file) {
        try {
            return Files.readAllBytes(DIRECTORY.resolve(file + ".json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(JsonNode vector, String member) {
        return vector.required(member).asText();
    }

    static byte[] bytes(JsonNode vector, String member) {
        return HexFormat.of().parseHex(text(vector, member));
    }

    /** The content of a case's receipt file. */
    public static byte[] receipt(JsonNode vector) {
        return bytes(vector, "receiptHex");
    }

    public Genesis genesis(String name) {
        return chains.computeIfAbsent(name, unused -> GenesisFormat.parse(read("genesis/" + name), name));
    }

    /** Those of the members {@link #VERDICT} that apply. */
    public ObjectNode judge(JsonNode vector) {
        Genesis genesis = genesis(text(vector, "genesis"));

        Optional<Pin> pin = Optional.ofNullable(vector.path("pin").textValue()).map(Pin::parse);
        Outcome outcome = new OfflineVerifier(genesis).verify(receipt(vector), pin);
        return outcome instanceof Outcome.Proven proven
                ? verdict("proven").put("block", Pin.of(proven.under()).toString())
                : refused((Outcome.Unproven) outcome);
    }

    private static ObjectNode refused(Outcome.Unproven refusal) {
        return verdict("refused").put("check", refusal.check().id());
    }

    private static ObjectNode verdict(String verdict) {
        return Json.object().put("verdict", verdict);
    }
}
