package io.quorate.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.chain.module.Encoding;
import io.quorate.cli.vectors.Vectors;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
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
    private final List<ObjectNode> receipts = valid();

    MutatedReceipts(long seed) {
        random = new Random(seed);
        wire = new WireMutator(random);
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
    private static List<ObjectNode> valid() {
        return Vectors.cases("receipts").stream()
                .filter(vector -> !vector.path("genesis").asText().equals("falcon"))
                .filter(vector -> vector.path("verdict").asText().equals("proven"))
                .toList();
    }

    private ObjectNode next(int number) {
        ObjectNode original = pick(receipts, random.nextInt(POST_QUANTUM_ONE_IN) == 0);
        ObjectNode vector = original.deepCopy().remove(Vectors.VERDICT);
        ObjectNode unchanged = vector.deepCopy();
        String mutation;
        do {
            mutation = mutateReceipt(vector);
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
            case 2 -> mutatePin(vector, receipt);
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

    private static Wire.Receipt parse(ObjectNode vector) {
        return Encoding.decode(Wire.Receipt.getDefaultInstance(), Vectors.receipt(vector));
    }

    private static void setBytes(ObjectNode vector, byte[] receipt) {
        vector.put("receiptHex", HexFormat.of().formatHex(receipt));
    }
}
