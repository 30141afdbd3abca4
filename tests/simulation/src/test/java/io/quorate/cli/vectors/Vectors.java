package io.quorate.cli.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalReceipts;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.apps.approvals.client.VerdictText;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogRange;
import io.quorate.client.OfflineVerifier;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.Subjects;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the test vectors in docs/spec/vectors, and gives the Java verifier's verdict on cases of their shape. */
public final class Vectors {
    /** The members of a case that say what a verifier must find. */
    public static final List<String> VERDICT = List.of(
            "verdict",
            "check",
            "block",
            "cause",
            "attempt",
            "status",
            "lapse",
            "missing",
            "range",
            "selection",
            "entries",
            "texts");

    private static final Path DIRECTORY = Path.of("../../docs/spec/vectors");

    private final Map<String, Genesis> chains = new HashMap<>();

    /** The cases of a file, such as {@code receipts}. */
    public static List<ObjectNode> cases(String file) {
        List<ObjectNode> cases =
                Json.read(read(file)).valueStream().map(ObjectNode.class::cast).toList();
        assertThat(cases).as(file).isNotEmpty();
        expandReceipts(cases);
        return cases;
    }

    /** Replaces each {@code receipt}, which repeats bytes of those before it, by {@code receiptHex}. */
    private static void expandReceipts(List<ObjectNode> cases) {
        StringBuilder all = new StringBuilder();
        for (ObjectNode vector : cases) {
            if (vector.has("receipt")) {
                int start = all.length();
                for (String word : vector.remove("receipt").asString().split(" ")) {
                    String[] range = word.split("\\+");
                    if (range.length == 1) {
                        all.append(word);
                    } else {
                        int from = 2 * Integer.parseInt(range[0]);
                        all.append(all.substring(from, from + 2 * Integer.parseInt(range[1])));
                    }
                }
                vector.put("receiptHex", all.substring(start));
            }
        }
    }

    private static byte[] read(String file) {
        try {
            return Files.readAllBytes(DIRECTORY.resolve(file + ".json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(JsonNode vector, String member) {
        return vector.required(member).asString();
    }

    static byte[] bytes(JsonNode vector, String member) {
        return HexFormat.of().parseHex(text(vector, member));
    }

    /** The content of a case's receipt file. */
    public static byte[] receipt(JsonNode vector) {
        return bytes(vector, "receiptHex");
    }

    public Genesis genesis(String name) {
        return chains.computeIfAbsent(name, _ -> GenesisFormat.parse(read("genesis/" + name), name));
    }

    /** Those of the members {@link #VERDICT} that apply. */
    public ObjectNode judge(JsonNode vector) {
        Genesis genesis = genesis(text(vector, "genesis"));

        Optional<TrustedBlock> pin = vector.path("pin").stringValueOpt().map(TrustedBlock::parse);
        if (vector.has("policy")) {
            return verdict(new ApprovalReceipts(genesis, pin).verify(receipt(vector), query(vector)));
        }
        Outcome outcome = new OfflineVerifier(genesis).verify(receipt(vector), pin);
        return outcome instanceof Outcome.Proven proven ? verdict(proven) : refused((Outcome.Unproven) outcome);
    }

    private static ApprovalQuery query(JsonNode vector) {
        return new ApprovalQuery(
                Hash.fromHex(text(vector, "policy")),
                text(vector, "request"),
                vector.required("subjects")
                        .valueStream()
                        .map(subject -> Subjects.of(text(subject, "name"), Hash.fromHex(text(subject, "sha256"))))
                        .toList(),
                Instant.ofEpochMilli(vector.required("nowMillis").asLong()),
                // Without a maximum age, the specification accepts any.
                Optional.of(Duration.ofMillis(vector.path("maxAgeMillis").asLong(Long.MAX_VALUE))),
                Optional.ofNullable(vector.get("atMillis")).map(time -> Instant.ofEpochMilli(time.asLong())),
                vector.path("acceptOlderVersions").asBoolean());
    }

    private static ObjectNode verdict(Outcome.Proven proven) {
        ObjectNode out =
                verdict("proven").put("block", TrustedBlock.of(proven.under()).toString());
        LogRange.selection(proven.claim()).ifPresent(range -> {
            out.put(
                    LogRange.of(proven.claim()).isPresent() ? "range" : "selection",
                    range.log() + " " + range.oldest() + " " + range.newest());
            ArrayNode entries = out.putArray("entries");
            range.entries()
                    .forEach(entry ->
                            entries.add(entry.index() + ":" + entry.hash().toHex()));
            if (LogNames.isPrivate(range.log())) {
                range.entries().forEach(entry -> out.withArray("texts").add(text(entry)));
            }
        });
        return out;
    }

    /** An element of a case's {@code texts}. */
    public static JsonNode text(LogEntry entry) {
        ObjectNode text = Json.object()
                .put("data", entry.dataHex().toString())
                .put("key", entry.entryKeyHex().map(Object::toString).orElse(""));
        ArrayNode headers = text.putArray("headers");
        entry.headers().orElse(List.of()).forEach(header -> headers.add(header.name() + "=" + header.valueHex()));
        return entry.isSealed() ? text.nullNode() : text;
    }

    private static ObjectNode verdict(ApprovalResult result) {
        if (result instanceof ApprovalResult.Unproven unproven) {
            return refused(unproven.refusal());
        }
        ObjectNode out = verdict(result.isApproved() ? "approved" : "unapproved");
        // A command describes whatever is shown, so no forgery may make that fail.
        result.shown().ifPresent(shown -> {
            assertThat(VerdictText.reason(shown.attempt(), shown.verdict())).isNotBlank();
            assertThat(AttemptJson.of(shown.attempt(), shown.verdict()).votes())
                    .hasSameSizeAs(shown.attempt().votes());
        });
        if (result instanceof ApprovalResult.Refused refused) {
            return out.put("cause", refused.cause().id());
        }
        ApprovalsProto.Verdict verdict = ((ApprovalResult.Judged) result).verdict();
        out.put("attempt", verdict.getAttempt().getNumber())
                .put("status", verdict.getStatus().name());
        if (verdict.getStatus() == ApprovalsProto.Status.LAPSED) {
            out.put("lapse", verdict.getLapse().name());
        }
        verdict.getMissingList().forEach(name -> out.withArray("missing").add(name));
        return out;
    }

    private static ObjectNode refused(Outcome.Unproven refusal) {
        return verdict("refused").put("check", refusal.check().id());
    }

    private static ObjectNode verdict(String verdict) {
        return Json.object().put("verdict", verdict);
    }
}
