package io.quorate.cli.signer;

import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.signer.SignerHome;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that open a signer's keys. */
final class SignerSecrets {
    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File with the keystore's passphrase on its first line. Default: QUORATE_PASSPHRASE.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Option(
            names = "--pin-file",
            paramLabel = "FILE",
            description = "File with the token's user PIN on its first line.")
    private Optional<Path> pinFile = Optional.empty();

    SignerHome open(SignerOptions signer, Terminal terminal) {
        Optional<Passphrase> passphrase = PassphraseSource.read(passphraseFile, terminal.environment());
        if (passphrase.isEmpty() && !signer.genesis().development()) {
            throw OperatorException.usage(
                    "the signer's keystore needs a passphrase on a chain that is not for development: give --passphrase-file or set "
                            + PassphraseSource.VARIABLE);
        }
        return new SignerHome(signer.basePath(), passphrase, pinFile);
    }
}
