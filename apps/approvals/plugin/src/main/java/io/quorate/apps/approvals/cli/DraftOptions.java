package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.PolicyForecast;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options that both the first version of a policy and an amendment can set. */
final class DraftOptions {
    static final String KEYS =
            "KEYS is a .pub file, a file with the lines of GitHub's USER.keys or of authorized_keys, FILE#PRINCIPAL for the lines of one principal in an allowed_signers file, a key file from quorate key generate, or one such line itself.";

    @Option(
            names = "--group",
            paramLabel = "GROUP=MEMBER/NAME,...",
            description =
                    "Put these people of one member into a group of their own. May be repeated. Default: one group for each member.")
    private List<String> groups = List.of();

    @Option(
            names = "--min-groups",
            paramLabel = "N",
            description = "The number of groups that a request needs. Default for a new policy: all.")
    private Optional<Integer> minGroups = Optional.empty();

    @Option(
            names = "--per-group",
            paramLabel = "N",
            description = "The number of people with whom a group approves. Default for a new policy: 1.")
    private Optional<Integer> perGroup = Optional.empty();

    @Option(
            names = "--amendment-groups",
            paramLabel = "N",
            description =
                    "The number of groups that an amendment needs. Default: more than half, and at least as many as a request.")
    private Optional<Integer> amendmentGroups = Optional.empty();

    @Option(
            names = "--requester-votes",
            arity = "1",
            paramLabel = "true|false",
            description = "Whether a person may vote on their own request. Default for a new policy: false.")
    private Optional<Boolean> requesterVotes = Optional.empty();

    @Option(
            names = "--accept-lock-risk",
            description = "Accept a version that could never be amended again after the loss of one person.")
    private boolean acceptsLockRisk;

    @Option(names = "--dry-run", description = "Check the version, print it and its pin, and send nothing.")
    private boolean dryRun;

    boolean isDryRun() {
        return dryRun;
    }

    void checkLockRisk(PolicyForecast version) {
        if (!acceptsLockRisk) {
            PolicyLocks.requireNoRisk(version);
        }
    }

    void applyTo(PolicyDraft draft) {
        forEach(
                "--group",
                "GROUP=MEMBER/NAME,...",
                groups,
                (group, names) -> draft.group(group, List.of(names.split(",", -1))));
        minGroups.ifPresent(draft::minGroups);
        perGroup.ifPresent(draft::perGroup);
        amendmentGroups.ifPresent(draft::amendmentGroups);
        requesterVotes.ifPresent(draft::requesterVotes);
    }

    static Consumer<String> warnings(Terminal terminal) {
        return warning -> terminal.messages().show("warning: " + warning);
    }

    /** Reads the keys of each value of the form {@code MEMBER/NAME=KEYS}. */
    static void forEachHolder(
            String option, List<String> values, Terminal terminal, BiConsumer<String, List<VoterKey>> action) {
        PublicKeys keys = new PublicKeys(Path.of(""), warnings(terminal));
        forEach(option, "MEMBER/NAME=KEYS", values, (name, source) -> action.accept(name, keys.read(source)));
    }

    private static void forEach(String option, String form, List<String> values, BiConsumer<String, String> action) {
        for (String value : values) {
            String[] parts = value.split("=", 2);
            if (parts.length != 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
                throw OperatorException.usage(option + " " + Quoted.of(value) + ": expected " + form);
            }
            action.accept(parts[0], parts[1]);
        }
    }
}
