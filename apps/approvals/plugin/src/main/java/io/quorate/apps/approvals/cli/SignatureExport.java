package io.quorate.apps.approvals.cli;

import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.cli.terminal.Draft;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Signed;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.ChainId;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes an attempt's statements as files that stock {@code ssh-keygen -Y verify} checks, so that an auditor need not
 * trust Quorate's code with signatures. {@code ssh-keygen} calls every genuine signature good, so the name of each file
 * says whether its statement still stands.
 */
record SignatureExport(Path directory) {
    private static final String ALLOWED_SIGNERS = "allowed_signers";

    /** Files of an earlier export could pass for votes of this one, so the directory must be new or empty. */
    void requireEmpty() {
        boolean isEmpty = !FileErrors.exists(directory)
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
    List<String> write(Attempt attempt, String verdict) {
        FileErrors.explain("--export: cannot create " + directory, () -> Files.createDirectories(directory));
        write("verdict.txt", verdict + "\n");
        write(ALLOWED_SIGNERS, allowedSigners(attempt.version()));
        Opening opening = attempt.opening();
        List<String> lines = new ArrayList<>(List.of(
                "wrote the statements to " + directory + ". To check them without Quorate, read them and run there:"));
        lines.add(write(
                0,
                opening.getSigner(),
                "request",
                attempt.stored().getSigned(),
                chain -> PolicyStatements.opening(chain, opening)));
        int number = 1;
        for (StoredVote stored : attempt.votes()) {
            ApprovalsProto.Vote vote = stored.getVote();
            AttemptJson.Standing standing = AttemptJson.Standing.of(attempt, PolicyKeys.signerOf(stored.getSigned()));
            String kind = vote.getChoice() + (standing == AttemptJson.Standing.STANDS ? "" : "-" + standing);
            lines.add(write(
                    number++,
                    vote.getSigner(),
                    kind.toLowerCase(Locale.ROOT),
                    stored.getSigned(),
                    chain -> PolicyStatements.vote(chain, opening, vote)));
        }
        if (attempt.state().getCancellation().hasSignature()) {
            lines.add(write(
                    number,
                    opening.getSigner(),
                    "cancel",
                    attempt.state().getCancellation(),
                    chain -> PolicyStatements.cancellation(chain, opening)));
        }
        return lines;
    }

    /** Returns the command that checks the statement. The number keeps the files of similar names apart. */
    private String write(
            int number, String signer, String kind, Signed signed, Function<ChainId, StatementText> statement) {
        String file = number + "-" + signer.replaceAll("[^A-Za-z0-9._-]", "-") + "-" + kind + ".txt";
        VoteSignature signature = VoteSignature.of(signed.getSignature());
        write(
                file,
                statement
                        .apply(new ChainId(Hash.of(signed.getChain().toByteArray())))
                        .text());
        write(file + ".sig", signature.toText());
        if (signature instanceof VoteSignature.PostQuantum) {
            return "  # " + file + " has a post-quantum signature, which ssh-keygen cannot check";
        }
        return "  ssh-keygen -Y verify -f " + ALLOWED_SIGNERS + " -n " + VoteSignature.NAMESPACE + " -I "
                + principal(signer) + " -s " + file + ".sig < " + file;
    }

    private static String allowedSigners(PolicyVersion version) {
        return version.holders()
                .flatMap(holder -> holder.keys().stream()
                        .filter(VoterKey.Ssh.class::isInstance)
                        .map(key -> principal(holder.name()) + " namespaces=\"" + VoteSignature.NAMESPACE + "\" " + key
                                + "\n"))
                .distinct()
                .collect(Collectors.joining());
    }

    /** A name may have characters that mean something to a shell or to ssh-keygen, so those are percent-encoded. */
    private static String principal(String name) {
        return Pattern.compile("[^A-Za-z0-9._/@-]")
                .matcher(name)
                .replaceAll(found ->
                        String.format(Locale.ROOT, "%%%02X", (int) found.group().charAt(0)));
    }

    private void write(String name, String text) {
        Path file = directory.resolve(name);
        FileErrors.explain(
                "--export: cannot write " + file, () -> Draft.replace(file, text.getBytes(StandardCharsets.UTF_8)));
    }
}
