package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Nearest;
import io.quorate.api.text.Quoted;
import io.quorate.api.text.Syntax;
import io.quorate.crypto.file.TextFile;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/** Reads the short TOML file from which a version of a policy is made. See policies.md, The policy file. */
final class PolicyFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final List<String> SETTINGS = List.of(
            "name", "min-groups", "per-group", "amendment-groups", "requester-votes", "people", "requesters", "groups");

    private final Path path;
    private final PublicKeys keys;
    private final PolicyDraft draft = new PolicyDraft();
    private final Problems problems = new Problems();

    private PolicyFile(Path path, Consumer<String> warnings) {
        this.path = path;
        this.keys = new PublicKeys(path.resolveSibling(""), warnings);
    }

    /** @throws OperatorException if the file or one of its keys cannot be used */
    static PolicyDraft read(Path path, Consumer<String> warnings) {
        JsonNode root;
        try {
            root = new TomlMapper().readTree(TextFile.read(path, MAX_BYTES));
        } catch (JacksonException e) {
            throw OperatorException.usage(path + " is not valid TOML: " + Syntax.problem(e));
        } catch (IOException e) {
            throw OperatorException.usage("cannot read " + path + ": " + FileErrors.reason(e));
        }
        PolicyFile file = new PolicyFile(path, warnings);
        root.properties().forEach(setting -> file.problems.check(() -> file.set(setting.getKey(), setting.getValue())));
        file.problems.requireNone();
        // The groups name people, and so come last.
        file.table("groups", root.path("groups"), file.draft::group);
        file.problems.requireNone();
        return file.draft;
    }

    private void set(String setting, JsonNode value) {
        switch (setting) {
            case "name" ->
                draft.name(require(value.isString(), setting, "a string", value).stringValue());
            case "min-groups" -> draft.minGroups(number(setting, value));
            case "per-group" -> draft.perGroup(number(setting, value));
            case "amendment-groups" -> draft.amendmentGroups(number(setting, value));
            case "requester-votes" ->
                draft.requesterVotes(require(value.isBoolean(), setting, "true or false", value)
                        .booleanValue());
            case "people" -> table(setting, value, (name, sources) -> draft.addPerson(name, keysOf(sources)));
            case "requesters" -> table(setting, value, (name, sources) -> draft.addRequester(name, keysOf(sources)));
            case "groups" -> {}
            default ->
                throw OperatorException.usage(path + ": " + Quoted.of(setting) + " is no setting of a policy; "
                        + Nearest.hint(setting, SETTINGS));
        }
    }

    private List<VoterKey> keysOf(List<String> sources) {
        return sources.stream().flatMap(source -> keys.read(source).stream()).toList();
    }

    private int number(String setting, JsonNode value) {
        if (!require(value.isIntegralNumber(), setting, "a whole number", value).canConvertToInt()) {
            throw OperatorException.usage(
                    path + ": " + setting + " is out of range: give a number of groups or people");
        }
        return value.intValue();
    }

    private void table(String setting, JsonNode table, BiConsumer<String, List<String>> entries) {
        for (Map.Entry<String, JsonNode> entry : require(
                        table.isObject() || table.isMissingNode(), setting, "a table, [" + setting + "]", table)
                .properties()) {
            List<String> texts = new ArrayList<>();
            for (JsonNode item : entry.getValue().isArray() ? entry.getValue() : List.of(entry.getValue())) {
                texts.add(require(
                                item.isString(),
                                Quoted.of(entry.getKey()) + " in [" + setting + "]",
                                "a string or a list of strings",
                                item)
                        .stringValue());
            }
            problems.check(() -> entries.accept(entry.getKey(), texts));
        }
    }

    private JsonNode require(boolean holds, String setting, String expected, JsonNode value) {
        if (!holds) {
            throw OperatorException.usage(path + ": " + setting + " must be " + expected);
        }
        return value;
    }
}
