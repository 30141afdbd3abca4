package io.quorate.apps.approvals.cli;

import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that name the key of a person or requester. The policy says whose key it is. */
final class StatementKeyOptions {
    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description =
                    "Your SSH key: a private key, or a public key whose private half is in ssh-agent. ssh-keygen signs with it.")
    private Optional<Path> sshKey = Optional.empty();

    @Option(names = "--key-file", paramLabel = "FILE", description = "Your key file, from quorate key generate.")
    private Optional<Path> keyFile = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description =
                    "File with the passphrase of --key-file on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    boolean isGiven() {
        return sshKey.isPresent() || keyFile.isPresent();
    }

    StatementSigner signer(Terminal terminal) {
        if (sshKey.isPresent() == keyFile.isPresent()) {
            throw OperatorException.usage(
                    sshKey.isPresent()
                            ? "--ssh-key and --key-file are mutually exclusive"
                            : "name your key with --ssh-key or --key-file, or save it with quorate profile set");
        }
        return sshKey.isPresent()
                ? SshKeygen.of(sshKey.get(), terminal)
                : new StatementSigner.QuorateKey("--key-file", keyFile.orElseThrow(), passphraseFile, terminal);
    }
}
