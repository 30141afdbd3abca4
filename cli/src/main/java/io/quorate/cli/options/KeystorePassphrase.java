package io.quorate.cli.options;

import io.quorate.cli.terminal.SystemText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.errors.OperatorException;
import java.io.Console;
import java.nio.CharBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The passphrase for one use of a keystore; empty for an unencrypted keystore. Wiped when closed. */
public record KeystorePassphrase(Optional<Passphrase> passphrase) implements AutoCloseable {
    /**
     * Gets the passphrase from the file, else from the environment, else from a prompt.
     *
     * @param plain whether the operator chose to use none
     * @param isNew whether the prompt asks twice
     */
    public static KeystorePassphrase obtain(boolean plain, Optional<Path> file, Terminal terminal, boolean isNew) {
        if (plain) {
            if (file.isPresent()) {
                throw OperatorException.usage("--no-passphrase and --passphrase-file are mutually exclusive");
            }
            return new KeystorePassphrase(Optional.empty());
        }
        Optional<Passphrase> given = PassphraseSource.read(file, terminal.environment());
        return new KeystorePassphrase(given.or(() -> Optional.of(ask(terminal, isNew))));
    }

    private static Passphrase ask(Terminal terminal, boolean isNew) {
        Optional<Console> found = Optional.ofNullable(System.console());
        if (!terminal.interactive() || found.isEmpty()) {
            throw OperatorException.usage("a passphrase is required: pass --passphrase-file, set "
                    + PassphraseSource.VARIABLE + ", or use --no-passphrase for a development chain");
        }
        Console console = found.get();
        char[] first = read(console, "Passphrase: ");
        if (isNew) {
            char[] second = read(console, "Confirm passphrase: ");
            boolean same = Arrays.equals(first, second);
            Arrays.fill(second, '\0');
            if (!same) {
                throw OperatorException.usage("the passphrases do not match: try again");
            }
        }
        Passphrase passphrase = Passphrase.of(first);
        Arrays.fill(first, '\0');
        return passphrase;
    }

    private static char[] read(Console console, String prompt) {
        char[] typed = Optional.ofNullable(console.readPassword(prompt))
                .orElseThrow(() -> OperatorException.usage("no passphrase was given"));
        SystemText.check("the input", CharBuffer.wrap(typed));
        return typed;
    }

    @Override
    public void close() {
        passphrase.ifPresent(Passphrase::wipe);
    }
}
