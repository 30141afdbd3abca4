package io.quorate.cli.transactions;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.chain.module.Operation;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.values.KvOperation;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads operations from JSON, for {@code quorate send}. */
public final class OperationJson {
    /** The names of all operations, for help and error messages. */
    static final List<String> KINDS = List.of(
            "openDecision", "castVote", "commitBallot", "revealBallot", "putValue", "deleteValue", "pruneDecision");

    private final JsonNode json;
    private final CallerNamespace own;
    private final Set<String> read = new TreeSet<>(Set.of("operation"));

    private OperationJson(JsonNode json, CallerNamespace own) {
        this.json = json;
        this.own = own;
    }

    /**
     * Reads one operation, and completes its names.
     *
     * @throws OperatorException if the JSON is not a valid operation; the message says why
     */
    public static Operation read(JsonNode json, CallerNamespace own) {
        OperationJson reader = new OperationJson(json, own);
        String kind = reader.text("operation");
        Operation operation = OperatorException.check(kind + ": ", () -> reader.operation(kind));
        reader.requireAllRead(kind);
        return operation;
    }

    private Operation operation(String kind) {
        return switch (kind) {
            case "openDecision" -> new QuorumOperation.OpenDecision(own.completeTopic(text("decision")), rules());
            case "castVote" ->
                new QuorumOperation.CastVote(
                        fullName("instanceId"), own.completeTopic(text("decision")), text("value"), total());
            case "commitBallot" ->
                new QuorumOperation.CommitBallot(
                        fullName("instanceId"), own.completeTopic(text("decision")), Hash.of(hex("commitment")));
            case "revealBallot" ->
                new QuorumOperation.RevealBallot(
                        fullName("instanceId"),
                        own.completeTopic(text("decision")),
                        text("value"),
                        Bytes.of(hex("nonce")));
            case "putValue" -> new KvOperation.PutValue(fullName("key"), utf8(text("value")), expected());
            case "deleteValue" ->
                new KvOperation.DeleteValue(
                        fullName("key"), optionalText("expected").map(OperationJson::utf8));
            case "pruneDecision" -> new QuorumOperation.PruneDecision(own.completeTopic(text("decision")));
            default ->
                throw OperatorException.usage(
                        "unknown operation \"" + kind + "\": expected one of " + String.join(", ", KINDS));
        };
    }

    private Optional<KvOperation.Expected> expected() {
        Optional<String> value = optionalText("expected");
        boolean absent = optional("absent")
                .map(flag -> required("absent", "true or false", flag, flag.isBoolean()))
                .map(JsonNode::booleanValue)
                .orElse(false);
        if (absent && value.isPresent()) {
            throw new IllegalArgumentException("\"absent\" and \"expected\" are mutually exclusive");
        }
        return absent
                ? Optional.of(new KvOperation.Expected.Absent())
                : value.map(text -> new KvOperation.Expected.Present(utf8(text)));
    }

    private DecisionRules rules() {
        Optional<JsonNode> listed = optional("instances");
        Optional<Integer> total = total();
        if (listed.isPresent() && total.isPresent()) {
            throw new IllegalArgumentException("\"instances\" and \"totalInstances\" are mutually exclusive");
        }
        Optional<Electorate> grouped = groups();
        if (grouped.isPresent() && (listed.isPresent() || total.isPresent())) {
            throw new IllegalArgumentException(
                    "\"groups\" cannot be combined with \"instances\" or \"totalInstances\"");
        }
        Electorate electorate = grouped.orElseGet(() -> listed.isPresent()
                ? new Electorate.Listed(instances("instances", listed.get()))
                : new Electorate.Open(total.orElse(DecisionRules.DEFAULT_TOTAL)));
        return new DecisionRules(
                electorate,
                constant("quorum", QuorumKind.MAJORITY, QuorumKind.values()),
                constant("weighting", Weighting.EQUAL, Weighting.values()),
                ballot());
    }

    private Optional<Electorate> groups() {
        Optional<JsonNode> all = optional("groups");
        if (all.isEmpty()) {
            return Optional.empty();
        }
        List<List<String>> groups = new ArrayList<>();
        required("groups", "a list of lists", all.get(), all.get().isArray())
                .forEach(group -> groups.add(instances("groups", group)));
        return Optional.of(new Electorate.Grouped(
                groups,
                integer("minGroups").orElse(groups.size()),
                integer("perGroup").orElse(1)));
    }

    private BallotRule ballot() {
        Optional<String> kind = optionalText("ballot");
        if (kind.filter("secret"::equals).isPresent()) {
            return new BallotRule.Secret(time("commitDeadlineMillis"), time("revealDeadlineMillis"));
        }
        if (kind.filter(word -> !word.equals("open")).isPresent()) {
            throw new IllegalArgumentException("\"ballot\" must be open or secret");
        }
        return new BallotRule.Open(number("deadlineMillis").map(BlockTime::new));
    }

    private BlockTime time(String name) {
        return new BlockTime(
                number(name).orElseThrow(() -> new IllegalArgumentException("\"" + name + "\" is missing")));
    }

    private Optional<Integer> total() {
        return integer("totalInstances");
    }

    private Optional<Integer> integer(String name) {
        return optional(name)
                .map(value -> required(name, "an integer", value, value.isIntegralNumber() && value.canConvertToInt()))
                .map(JsonNode::intValue);
    }

    private Optional<Long> number(String name) {
        return optional(name)
                .map(value -> required(name, "an integer", value, value.isIntegralNumber() && value.canConvertToLong()))
                .map(JsonNode::longValue);
    }

    private Optional<String> optionalText(String name) {
        return optional(name)
                .map(value -> required(name, "a string", value, value.isTextual()))
                .map(JsonNode::textValue);
    }

    /** Never converts between types, so that the signed operation is exactly the written one. */
    private static JsonNode required(String name, String what, JsonNode value, boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException("\"" + name + "\" must be " + what + ", not " + value);
        }
        return value;
    }

    private List<String> instances(String name, JsonNode array) {
        var unused = required(name, "a list", array, array.isArray());
        List<String> texts = new ArrayList<>();
        array.forEach(each -> texts.add(own.complete(
                required(name, "a list of strings", each, each.isTextual()).textValue())));
        return texts;
    }

    private <T extends Enum<T>> T constant(String name, T fallback, T[] all) {
        Optional<String> word = optionalText(name);
        if (word.isEmpty()) {
            return fallback;
        }
        for (T each : all) {
            if (each.name().toLowerCase(Locale.ROOT).equals(word.get())) {
                return each;
            }
        }
        throw new IllegalArgumentException("\"" + name + "\" cannot be \"" + word.get() + "\"");
    }

    private static Bytes utf8(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private String fullName(String name) {
        return own.complete(text(name));
    }

    private String text(String name) {
        return optional(name)
                .filter(JsonNode::isTextual)
                .map(JsonNode::textValue)
                .orElseThrow(() -> OperatorException.usage("an operation is missing the string \"" + name + "\""));
    }

    private byte[] hex(String name) {
        String text = text(name);
        try {
            return HexFormat.of().parseHex(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("\"" + name + "\" must be hexadecimal, not \"" + text + "\"", e);
        }
    }

    private Optional<JsonNode> optional(String name) {
        read.add(name);
        // Explicit null is an error, not the same as a missing member.
        return Optional.ofNullable(json.get(name));
    }

    private void requireAllRead(String kind) {
        json.fieldNames().forEachRemaining(name -> {
            if (!read.contains(name)) {
                throw OperatorException.usage(kind + " has no parameter \"" + name + "\"");
            }
        });
    }
}
