package io.quorate.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.json.Json;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.InstanceKey;
import io.quorate.chain.module.Table;
import io.quorate.cli.vectors.Vectors;
import io.quorate.client.ForgedState;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives cases from the valid vectors of docs/spec/vectors, each with the Java verifier's verdict, for another verifier
 * to agree with. Most forgeries get a correct seal, since the seal alone would refuse them and hide a missing check.
 */
final class MutatedReceipts {
    static final int COUNT = 10_000;

    /** One in so many cases has post-quantum signatures, which are slow in JavaScript. */
    private static final int POST_QUANTUM_ONE_IN = 50;

    private final Vectors vectors = new Vectors();
    private final Random random;
    private final WireMutator wire;
    private final JsonMutator json;
    private final List<ObjectNode> receipts = valid("receipts");
    private final List<ObjectNode> policies = valid("policies");

    MutatedReceipts(long seed) {
        random = new Random(seed);
        wire = new WireMutator(random);
        json = new JsonMutator(random);
    }

    /** Writes one case on each line, and returns how often each verdict occurs, as in {@code refused proof}. */
    Map<String, Integer> write(Path file, int count) throws IOException {
        Map<String, Integer> verdicts = new TreeMap<>();
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int number = 0; number < count; number++) {
                ObjectNode vector = next(number);
                verdicts.merge(
                        (vector.path("verdict").asText() + " "
                                        + vector.path("check").asText())
                                .strip(),
                        1,
                        Integer::sum);
                out.write(Json.printable(vector) + "\n");
            }
        }
        return verdicts;
    }

    /** The cases whose receipts verify, in the schemes that every verifier has. */
    private static List<ObjectNode> valid(String file) {
        return Vectors.cases(file).stream()
                .filter(vector -> vector.has("receiptHex")
                        && !vector.path("genesis").asText().equals("falcon"))
                .filter(vector -> Set.of("proven", "approved", "unmet")
                        .contains(vector.path("verdict").asText()))
                .toList();
    }

    private ObjectNode next(int number) {
        ObjectNode original =
                pick(random.nextInt(5) < 2 ? policies : receipts, random.nextInt(POST_QUANTUM_ONE_IN) == 0);
        ObjectNode vector = original.deepCopy().remove(Vectors.VERDICT);
        ObjectNode unchanged = vector.deepCopy();
        String mutation;
        do {
            mutation = switch (vector.has("policy") ? random.nextInt(5) : 0) {
                case 0 -> mutateReceipt(vector);
                case 1, 2 -> mutatePolicy(vector);
                default -> mutateState(vector);
            };
        } while (vector.equals(unchanged));
        vector.put("name", number + ": " + original.path("name").asText() + ": " + mutation);
        vector.setAll(vectors.judge(vector));
        if (mutation.startsWith("harmless")) {
            assertThat(vector.path("verdict")).as(vector.path("name").asText()).isEqualTo(original.path("verdict"));
        }
        return vector;
    }

    private ObjectNode pick(List<ObjectNode> cases, boolean postQuantum) {
        List<ObjectNode> fitting = cases.stream()
                .filter(vector -> vector.path("genesis").asText().equals("basic") != postQuantum)
                .toList();
        return fitting.get(random.nextInt(fitting.size()));
    }

    private String mutateReceipt(ObjectNode vector) {
        byte[] bytes = Vectors.receipt(vector);
        if (random.nextInt(8) == 0) {
            setBytes(vector, wire.damage(bytes));
            return "bytes of the receipt";
        }
        return forge(vector, StoredForms.receipt(bytes));
    }

    private String forge(ObjectNode vector, Receipt receipt) {
        Wire.Receipt.Builder builder = parse(vector).toBuilder().clearSeal();
        String mutation = switch (random.nextInt(10)) {
            case 0 -> wire.dropSigner(builder);
            case 1 -> wire.splice(builder, parse(pick(receipts, false)));
            case 2 -> vector.has("policy") ? wire.edit(builder) : mutatePin(vector, receipt);
            default -> wire.edit(builder);
        };
        Hash seal = random.nextInt(10) == 0
                ? receipt.seal()
                : Sha256.hash(
                        "quorate.receipt.v1".getBytes(UTF_8), builder.build().toByteArray());
        byte[] forged =
                builder.setSeal(ByteString.copyFrom(seal.toBytes())).build().toByteArray();
        setBytes(vector, forged);
        return mutation;
    }

    /** Changes an entry of a decision, or the time of its block, and lets all validators sign the result. */
    private String mutateState(ObjectNode vector) {
        Receipt receipt = StoredForms.receipt(Vectors.receipt(vector));
        Receipt.Entry claim = (Receipt.Entry) receipt.claim();
        if (claim.parts().isEmpty()) {
            return mutateReceipt(vector);
        }
        ForgedState state =
                new ForgedState(vectors.genesis(vector.path("genesis").asText()), receipt);
        Reference entry = state.entries()
                .get(random.nextInt(3) == 0 ? 0 : random.nextInt(state.entries().size()));
        StringBuilder mutation = new StringBuilder("forged " + entry.kind() + " ");
        if (random.nextInt(20) == 0) {
            state.at(new BlockTime(json.number(receipt.proven().time().millis()).longValue() & Long.MAX_VALUE));
            mutation.append("at another time");
        } else {
            state.bytes(entry, value -> mutateValue(entry.kind(), value, mutation));
        }
        if (entry.kind().equals(ReceiptEntries.REQUEST)) {
            state.rehashRequest();
        }
        setBytes(vector, StoredForms.encode(state.receipt()));
        return mutation.toString();
    }

    private byte[] mutateValue(String kind, byte[] value, StringBuilder mutation) {
        if (random.nextInt(4) == 0) {
            mutation.append("bytes");
            return wire.damage(value);
        }
        Table<?> table = switch (kind) {
            case ReceiptEntries.DECISION -> QuorumTables.DECISIONS;
            case ReceiptEntries.REQUEST -> QuorumTables.REQUESTS;
            case ReceiptEntries.ELECTORS -> QuorumTables.ELECTORATES;
            case ReceiptEntries.BALLOT -> QuorumTables.BALLOTS;
            default -> InstanceKey.TABLE;
        };
        Message.Builder message = table.decode(value).toBuilder();
        mutation.append(wire.edit(message));
        return message.build().toByteArray();
    }

    private String mutatePin(ObjectNode vector, Receipt receipt) {
        Pin own = Pin.of(
                random.nextBoolean() ? receipt.proven() : receipt.steps().get(0).header());
        switch (random.nextInt(4)) {
            case 0 -> vector.put("pin", new Pin(own.height().next(), own.id()).toString());
            case 1 -> vector.put("pin", new Pin(own.height(), receipt.proven().parent()).toString());
            default -> {
                if (vector.remove("pin") == null) {
                    vector.put("pin", own.toString());
                }
            }
        }
        return "pin";
    }

    private String mutatePolicy(ObjectNode vector) {
        ObjectNode policy = policy(vector);
        switch (random.nextInt(8)) {
            case 0 -> {
                vector.put("policy", json.reformat(policy));
                return "harmless formatting of the policy";
            }
            case 1 -> {
                String member = random.nextBoolean() ? "topic" : "value";
                vector.put(member, json.text(vector.path(member).asText()));
                return member;
            }
            case 5 -> {
                long age = random.nextInt(3) * 30_000L;
                vector.put("maxAgeMillis", age)
                        .put("nowMillis", vector.path("nowMillis").asLong() + age + random.nextInt(3) - 1);
                return "the clock";
            }
            case 2 -> {
                vector.put("policy", json.respell(policy.toString()));
                return "policy spelling";
            }
            case 3, 4 -> {
                String path = json.edit(policy);
                vector.put("policy", policy.toString());
                return "policy " + path;
            }
            default -> {
                policy.setAll(policy(pick(policies, false)));
                vector.put("policy", policy.toString());
                return "clauses of another policy";
            }
        }
    }

    private static ObjectNode policy(ObjectNode vector) {
        return (ObjectNode) Json.read(vector.path("policy").asText().getBytes(UTF_8));
    }

    private static Wire.Receipt parse(ObjectNode vector) {
        return Encoding.decode(Wire.Receipt.getDefaultInstance(), Vectors.receipt(vector));
    }

    private static void setBytes(ObjectNode vector, byte[] receipt) {
        vector.put("receiptHex", HexFormat.of().formatHex(receipt));
    }
}
