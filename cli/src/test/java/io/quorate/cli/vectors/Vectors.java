package io.quorate.cli.vectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.client.Approval;
import io.quorate.client.Expectation;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.Policy;
import io.quorate.client.PolicyVerifier;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the test vectors in docs/spec/vectors, and gives the Java verifier's verdict on cases of their shape. */
public final class Vectors {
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
        return vector.has("receiptHex")
                ? bytes(vector, "receiptHex")
                : text(vector, "receiptText").getBytes(UTF_8);
    }

    Genesis genesis(String name) {
        return chains.computeIfAbsent(name, unused -> GenesisFormat.parse(read("genesis/" + name), name));
    }

    /** The members {@code verdict} and, where they apply, {@code check} and {@code block}. */
    public ObjectNode judge(JsonNode vector) {
        Genesis genesis = genesis(text(vector, "genesis"));
        if (!vector.has("policy")) {
            Optional<Pin> pin =
                    Optional.ofNullable(vector.path("pin").textValue()).map(Pin::parse);
            Outcome outcome = new OfflineVerifier(genesis).verify(receipt(vector), pin);
            return outcome instanceof Outcome.Proven proven
                    ? verdict("proven").put("block", Pin.of(proven.under()).toString())
                    : refused((Outcome.Unproven) outcome);
        }
        PolicyVerifier verifier;
        try {
            verifier = new PolicyVerifier(
                    genesis, Policy.parse(text(vector, "policy").getBytes(UTF_8)));
        } catch (IllegalArgumentException e) {
            return verdict("invalid-policy");
        }
        Approval approval = verifier.verify(
                receipt(vector),
                new Expectation(
                        text(vector, "topic"), text(vector, "value"), List.of(), Instant.EPOCH, Optional.empty()));
        if (approval instanceof Approval.NotMet unmet) {
            return verdict("unmet").put("check", unmet.demand().id());
        }
        return approval instanceof Approval.Unproven unproven ? refused(unproven.refusal()) : verdict("approved");
    }

    private static ObjectNode refused(Outcome.Unproven refusal) {
        return verdict("refused").put("check", refusal.check().id());
    }

    private static ObjectNode verdict(String verdict) {
        return Json.object().put("verdict", verdict);
    }
}
