package io.quorate.system.nightly.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.json.Json;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Table;
import io.quorate.cli.vectors.Vectors;
import io.quorate.client.ForgedState;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.approvals.ApprovalTables;
import io.quorate.modules.log.LogTables;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import io.quorate.simulator.SampleSize;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives cases from the valid vectors of docs/spec/vectors, each with the Java verifier's verdict, for another
 * verifier to agree with. Most forgeries get a correct seal, since the seal alone would refuse them and hide a missing
 * check.
 */
final class MutatedReceipts {
    private static final int MAX_CASES = SampleSize.of(2_500);
    private static final int MIN_CASES = SampleSize.of(300);

    /** One in so many cases has post-quantum signatures, which are slow in JavaScript. */
    private static final int POST_QUANTUM_ONE_IN = 50;

    private static final List<Table<?>> TABLES = List.of(
            ApprovalTables.POLICIES,
            ApprovalTables.VERSIONS,
            ApprovalTables.KEYS,
            ApprovalTables.NAMES,
            ApprovalTables.OPENINGS,
            ApprovalTables.ATTEMPTS,
            ApprovalTables.VOTES,
            LogTables.LOGS,
            LogTables.ENTRIES);

    private final Vectors vectors = new Vectors();
    private final Random random;
    private final WireMutator wire;
    private final ValueMutator values;
    private final List<ObjectNode> receipts = valid("receipts");
    private final List<ObjectNode> approvals = valid("approvals");

    MutatedReceipts(long seed) {
        random = new Random(seed);
        wire = new WireMutator(random);
        values = new ValueMutator(random);
    }

    /**
     * Writes one case on each line, and returns how often each verdict occurs, as in {@code refused proof}. Beyond the least number
     * of cases, it goes on only while one of the wanted verdicts is missing.
     */
    Map<String, Integer> write(Path file, List<String> wanted) throws IOException {
        Map<String, Integer> verdicts = new TreeMap<>();
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int number = 0;
                    number < MIN_CASES
                            || (number < MAX_CASES && !verdicts.keySet().containsAll(wanted));
                    number++) {
                ObjectNode vector = next(number);
                String verdict = Stream.of("verdict", "check", "cause", "status", "lapse")
                        .filter(vector::has)
                        .map(member -> vector.path(member).asString())
                        .collect(Collectors.joining(" "));
                verdicts.merge(verdict, 1, Integer::sum);
                out.write(Json.printable(vector) + "\n");
            }
        }
        return verdicts;
    }

    /** The cases whose receipts verify and have well-formed entries, in the schemes that every verifier has. */
    private static List<ObjectNode> valid(String file) {
        return Vectors.cases(file).stream()
                .filter(vector -> !vector.path("genesis").asString().equals("falcon"))
                .filter(vector ->
                        !vector.has("check") && !vector.path("cause").asString().equals("invalid"))
                .toList();
    }

    private ObjectNode next(int number) {
        ObjectNode original =
                pick(random.nextInt(5) < 2 ? approvals : receipts, random.nextInt(POST_QUANTUM_ONE_IN) == 0);
        ObjectNode vector = original.deepCopy().remove(Vectors.VERDICT);
        ObjectNode unchanged = vector.deepCopy();
        String mutation;
        do {
            mutation = switch (vector.has("policy") ? random.nextInt(8) : 0) {
                case 0 ->
                    original.path("entries").isEmpty() || random.nextBoolean()
                            ? mutateReceipt(vector)
                            : mutateState(vector);
                case 1 -> mutateQuery(vector);
                default -> mutateState(vector);
            };
        } while (vector.equals(unchanged));
        vector.put("name", number + ": " + original.path("name").asString() + ": " + mutation);
        vector.setAll(vectors.judge(vector));
        return vector;
    }

    private ObjectNode pick(List<ObjectNode> cases, boolean postQuantum) {
        List<ObjectNode> fitting = cases.stream()
                .filter(vector -> vector.path("genesis").asString().matches("basic|log.*") != postQuantum)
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
            case 3, 4, 5 -> mutateOpening(builder);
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

    /** Changes a disclosed key but not its length, which random edits rarely do. Any other receipt gets a random edit. */
    private String mutateOpening(Wire.Receipt.Builder receipt) {
        if (receipt.getEntries().getRunsCount() == 0
                || receipt.getEntries().getRuns(0).getOpeningsCount() == 0) {
            return wire.edit(receipt);
        }
        byte[] opening = new byte[Hash.SIZE];
        random.nextBytes(opening);
        receipt.getEntriesBuilder().getRunsBuilder(0).setOpenings(0, ByteString.copyFrom(opening));
        return "opening";
    }

    /** Changes one or two entries, or the time of the block, and lets all validators sign the result. */
    private String mutateState(ObjectNode vector) {
        Receipt receipt = StoredForms.receipt(Vectors.receipt(vector));
        ForgedState state =
                new ForgedState(vectors.genesis(vector.path("genesis").asString()), receipt);
        List<Reference> entries = new ArrayList<>(state.entries().keySet());
        Collections.shuffle(entries, random);
        StringBuilder mutation = new StringBuilder("forged");
        for (Reference entry : entries.subList(0, Math.min(entries.size() - 1, 1 + random.nextInt(2)))) {
            mutation.append(' ').append(entry.kind()).append(' ').append(mutateEntry(state.entries(), entry));
        }
        if (random.nextInt(20) == 0) {
            state.setTime(new BlockTime(
                    values.number(receipt.proven().time().millis()).longValue() & Long.MAX_VALUE));
            mutation.append(" at another time");
        }
        Receipt forged = state.receipt();
        Receipt.Entries claim = new Receipt.Entries(
                ((Receipt.Entries) forged.claim()).entries(), ((Receipt.Entries) receipt.claim()).predecessors());
        Receipt linked = new Receipt(Optional.empty(), forged.steps(), List.of(), claim, Hash.ZERO);
        setBytes(vector, StoredForms.encode(linked.sealed(StoredForms.seal(linked))));
        return mutation.toString();
    }

    private String mutateEntry(Map<Reference, Optional<byte[]>> entries, Reference entry) {
        byte[] value = entries.get(entry).orElse(new byte[0]);
        switch (random.nextInt(12)) {
            case 0 -> {
                entries.remove(entry);
                return "omitted";
            }
            case 1 -> {
                entries.put(entry, Optional.empty());
                return "absent";
            }
            case 2 -> {
                entries.put(entry, Optional.of(wire.damage(value)));
                return "bytes";
            }
            default -> {
                Message.Builder message = TABLES.stream()
                        .filter(table -> table.toString().equals(entry.kind()))
                        .findFirst()
                        .orElseThrow()
                        .decode(value)
                        .toBuilder();
                String field = wire.edit(message);
                entries.put(entry, Optional.of(message.build().toByteArray()));
                return field;
            }
        }
    }

    private String mutateQuery(ObjectNode vector) {
        String member = List.of("nowMillis", "atMillis", "maxAgeMillis", "acceptOlderVersions", "subjects", "request")
                .get(random.nextInt(6));
        switch (member) {
            case "nowMillis", "atMillis" -> {
                long time = vector.path("nowMillis").asLong() + random.nextInt(2) * 3_600_000L;
                vector.put(member, time - 8_000 + random.nextInt(16) * 1_000 + random.nextInt(3) - 1);
            }
            case "maxAgeMillis" -> vector.put(member, random.nextInt(2) * 600_000L);
            case "acceptOlderVersions" ->
                vector.put(member, !vector.path(member).asBoolean());
            case "subjects" -> vector.set(member, pick(approvals, false).get(member));
            default -> vector.put(member, values.text(vector.path(member).asString()));
        }
        return member;
    }

    private String mutatePin(ObjectNode vector, Receipt receipt) {
        TrustedBlock own = TrustedBlock.of(
                random.nextBoolean() ? receipt.proven() : receipt.steps().get(0).header());
        switch (random.nextInt(4)) {
            case 0 -> vector.put("pin", new TrustedBlock(own.height().next(), own.id()).toString());
            case 1 ->
                vector.put(
                        "pin", new TrustedBlock(own.height(), receipt.proven().parent()).toString());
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
