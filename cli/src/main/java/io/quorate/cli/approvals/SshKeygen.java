package io.quorate.cli.approvals;

import io.quorate.cli.options.SshKeyFiles;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Signs by running {@code ssh-keygen -Y sign}, as git does, so that agents, passphrases and security keys work. */
record SshKeygen(Path program, Path key, Terminal terminal) implements StatementSigner {
    private static final String OPTION = "--ssh-key";
    private static final String PUBLIC = ".pub";

    /** @throws OperatorException if the key's file or the program is missing */
    static SshKeygen of(Path key, Terminal terminal) {
        if (!Files.isRegularFile(key)) {
            throw OperatorException.usage(OPTION + " " + key + ": no such file");
        }
        Path program = Stream.of(terminal.environment().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, "ssh-keygen"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(
                        () -> OperatorException.failure(
                                OPTION
                                        + " needs ssh-keygen, which is not on the PATH: install OpenSSH 8.2 or newer (openssh-client)"));
        return new SshKeygen(program, key, terminal);
    }

    /** Only ssh-keygen reads a private key, so the public key is known only if it has a file of its own. */
    @Override
    public Optional<VoterKey> publicKey() {
        Path file = key.toString().endsWith(PUBLIC) ? key : Path.of(key + PUBLIC);
        return Files.exists(file) ? Optional.of(new VoterKey.Ssh(SshKeyFiles.read(OPTION, file))) : Optional.empty();
    }

    @Override
    public VoteSignature sign(VoteStatement statement) throws InterruptedException {
        try {
            // The statement is passed in a file, because ssh-keygen asks for a passphrase only if its input is the
            // terminal.
            Path directory = Files.createTempDirectory("quorate-");
            Path text = directory.resolve("statement");
            Path signature = directory.resolve("statement.sig");
            try {
                run(Files.write(text, statement.toBytes()));
                return VoteSignature.parse(Files.readString(signature));
            } finally {
                Files.deleteIfExists(text);
                Files.deleteIfExists(signature);
                Files.delete(directory);
            }
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(OPTION + " " + key + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw OperatorException.failure("cannot sign with " + program + ": " + FileErrors.reason(e), e);
        }
    }

    private void run(Path statement) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        program.toString(),
                        "-q",
                        "-Y",
                        "sign",
                        "-n",
                        VoteSignature.NAMESPACE,
                        "-f",
                        key.toString(),
                        statement.toString())
                .redirectErrorStream(true);
        if (terminal.in().equals(System.in)) {
            builder.redirectInput(ProcessBuilder.Redirect.INHERIT);
        }
        builder.environment().clear();
        builder.environment().putAll(terminal.environment());
        Process process = builder.start();
        try (InputStream prompts = process.getInputStream()) {
            process.getOutputStream().close();
            prompts.transferTo(terminal.err());
            if (process.waitFor() != 0) {
                throw OperatorException.failure("ssh-keygen did not sign with " + key + ", so nothing was sent"
                        + (key.toString().endsWith(PUBLIC)
                                ? ": check with ssh-add -l that ssh-agent has the key"
                                : ""));
            }
        } finally {
            process.destroy();
        }
    }
}
