package io.quorate.apps.approvals.cli;

import io.quorate.cli.terminal.Scratch;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Signs by running {@code ssh-keygen -Y sign}, as git does, so that agents, passphrases and security keys work. */
record SshKeygen(Path program, Path key, Terminal terminal) implements StatementSigner {
    private static final String OPTION = "--ssh-key";
    private static final String PUBLIC = ".pub";
    private static final Pattern FINGERPRINT = Pattern.compile("(?m)^\\d+ (SHA256:[A-Za-z0-9+/]{43}) ");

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

    /** {@code ssh-keygen} reads it from a public or a private key, and needs no passphrase for that. */
    @Override
    public String fingerprint() throws InterruptedException {
        try {
            Process process =
                    command("-l", "-E", "sha256", "-f", key.toString()).start();
            try (InputStream output = process.getInputStream()) {
                process.getOutputStream().close();
                String line = new String(output.readAllBytes(), StandardCharsets.UTF_8);
                Matcher found = FINGERPRINT.matcher(line);
                if (process.waitFor() != 0 || !found.find()) {
                    throw OperatorException.usage(OPTION + " " + key
                            + ": ssh-keygen finds no key in this file: pass a private key, or a .pub file");
                }
                if (line.strip().endsWith("(RSA)")) {
                    throw OperatorException.usage(OPTION + " " + key
                            + ": RSA keys are not accepted: pass the Ed25519 or ECDSA key that the policy lists");
                }
                return found.group(1);
            } finally {
                process.destroy();
            }
        } catch (IOException e) {
            throw OperatorException.failure("cannot run " + program + ": " + FileErrors.reason(e), e);
        }
    }

    private ProcessBuilder command(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                        .toList())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(terminal.environment());
        return builder;
    }

    @Override
    public VoteSignature sign(StatementText statement) throws InterruptedException {
        // The statement is passed in a file, because ssh-keygen asks for a passphrase only if its input is the
        // terminal.
        try (Scratch scratch = Scratch.temporary()) {
            run(Files.write(scratch.path().resolve("statement"), statement.toBytes()));
            return VoteSignature.parse(Files.readString(scratch.path().resolve("statement.sig")));
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(OPTION + " " + key + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw OperatorException.failure("cannot sign with " + program + ": " + FileErrors.reason(e), e);
        }
    }

    private void run(Path statement) throws IOException, InterruptedException {
        ProcessBuilder builder =
                command("-q", "-Y", "sign", "-n", VoteSignature.NAMESPACE, "-f", key.toString(), statement.toString());
        if (terminal.in().equals(System.in)) {
            builder.redirectInput(ProcessBuilder.Redirect.INHERIT);
        }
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
