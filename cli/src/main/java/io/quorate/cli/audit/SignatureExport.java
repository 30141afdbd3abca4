package io.quorate.cli.audit;

import io.quorate.client.Approver;
import io.quorate.client.JudgedVote;
import io.quorate.client.Policy;
import io.quorate.modules.BuiltInQueries.DecisionView;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Writes the votes that a policy counts as files that stock {@code ssh-keygen -Y verify} checks, so that an auditor need
 * not trust Quorate's code. Other votes are left out, because {@code ssh-keygen} knows nothing of withdrawals and would
 * call them good. The signers come from the policy, never from the receipt.
 */
record SignatureExport(Path directory, Policy policy) {
    private static final String ALLOWED_SIGNERS = "allowed_signers";
    private static final DateTimeFormatter SSH_TIME =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Files of an earlier export could pass for votes of this one, so the directory must be new or empty. */
    void requireEmpty() {
        boolean isEmpty = !Files.exists(directory)
                || FileErrors.explain("--export: cannot read the directory " + directory, () -> {
                    try (Stream<Path> files = Files.list(directory)) {
                        return files.findAny().isEmpty();
                    }
                });
        if (!isEmpty) {
            throw OperatorException.usage("--export: " + directory + " is not empty: name a new directory");
        }
    }

    /** Writes the files, and returns lines that tell the user how to check them. */
    List<String> write(DecisionView decision, String topic, List<JudgedVote> votes) {
        FileErrors.explain("--export: cannot create " + directory, () -> Files.createDirectories(directory));
        write(ALLOWED_SIGNERS, allowedSigners());
        List<SignedBallot> counted = votes.stream()
                .filter(JudgedVote::counts)
                .map(JudgedVote::ballot)
                .toList();
        List<String> lines = new ArrayList<>(List.of("wrote " + counted.size()
                + (counted.size() == 1 ? " vote that counts" : " votes that count") + " to " + directory
                + ". To check them without Quorate, read the statements and run there:"));
        for (int at = 0; at < counted.size(); at++) {
            SignedBallot ballot = counted.get(at);
            // The number keeps names apart that differ only in case or in the place of the slash.
            String file = (at + 1) + "-" + ballot.voter().replace('/', '-') + ".txt";
            write(
                    file,
                    ballot.statement(topic, decision.signed().orElseThrow().request())
                            .text());
            write(file + ".sig", ballot.signature().toText());
            lines.add("  " + command(ballot, file));
        }
        return lines;
    }

    private String command(SignedBallot ballot, String file) {
        if (ballot.signature() instanceof VoteSignature.PostQuantum) {
            return "# " + file + " has a post-quantum signature, which ssh-keygen cannot check";
        }
        boolean hasPeriod = policy.approver(ballot.voter()).orElseThrow().keys().stream()
                .anyMatch(key -> key.validFrom().isPresent() || key.validUntil().isPresent());
        String time = SSH_TIME.format(Instant.ofEpochMilli(ballot.time().millis()));
        return "ssh-keygen -Y verify -f " + ALLOWED_SIGNERS + " -n " + VoteSignature.NAMESPACE + " -I " + ballot.voter()
                + (hasPeriod ? " -O verify-time=" + time : "") + " -s " + file + ".sig < " + file;
    }

    private String allowedSigners() {
        StringBuilder lines = new StringBuilder();
        for (Approver approver : policy.groups().stream().flatMap(List::stream).toList()) {
            approver.keys().stream()
                    .filter(key -> key.key() instanceof VoterKey.Ssh)
                    .forEach(key -> lines.append(approver.name() + " " + options(key) + " " + key.key() + "\n"));
        }
        return lines.toString();
    }

    /** For {@code ssh-keygen} the last second belongs to the period, and for a policy it does not. It reads no time up to 1970. */
    private static String options(Approver.Key key) {
        return "namespaces=\"" + VoteSignature.NAMESPACE + "\""
                + key.validFrom()
                        .filter(Instant.EPOCH::isBefore)
                        .map(from -> ",valid-after=\"" + SSH_TIME.format(from) + "\"")
                        .orElse("")
                + key.validUntil()
                        .map(end -> ",valid-before=\"" + SSH_TIME.format(end.minusSeconds(1)) + "\"")
                        .orElse("");
    }

    private void write(String name, String text) {
        Path file = directory.resolve(name);
        FileErrors.explain("--export: cannot write " + file, () -> Files.writeString(file, text));
    }
}
