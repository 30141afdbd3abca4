package io.quorate.cli.transactions;

import io.quorate.cli.options.KeystorePassphrase;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeyDescription;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for signing locally with a key file, and for verifying the results locally. */
public final class SigningOptions {
    private static final String EXTENSION = ".json";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Sign locally with this key file (from quorate key generate); the node never sees the key.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description =
                    "File with the passphrase of --key on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Option(
            names = "--chain",
            paramLabel = "GENESIS|NAME",
            description = "With --key: sign for this chain, and verify the transaction's receipt. Otherwise the node"
                    + " is trusted for both.")
    private Optional<String> chain = Optional.empty();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    /** The client that signs locally; empty if {@code --key} was not given. */
    public Optional<AccountClient> account(RpcClient client, Terminal terminal) throws InterruptedException {
        if (file.isEmpty()) {
            if (chain.isPresent() || passphraseFile.isPresent() || trusted.pin().isPresent()) {
                throw OperatorException.usage("--trusted, --chain and --passphrase-file require --key FILE");
            }
            return Optional.empty();
        }
        Optional<ReceiptTrust> trust = trusted.receipts(chain);
        Signer signer = load(file.get(), terminal);
        return Optional.of(
                trust.isPresent() ? AccountClient.of(client, signer, trust.get()) : new AccountClient(client, signer));
    }

    private Signer load(Path path, Terminal terminal) {
        String name = String.valueOf(path.getFileName());
        Path directory = Optional.ofNullable(path.getParent()).orElse(Path.of("."));
        if (!name.endsWith(EXTENSION) || !Files.isRegularFile(path)) {
            throw OperatorException.usage(
                    "--key " + path + ": no such key file (the name must end in " + EXTENSION + ")");
        }
        String key = name.substring(0, name.length() - EXTENSION.length());
        Keystore keystore = Keystore.open(directory);
        boolean withoutPassphrase =
                !keystore.describe(key).map(KeyDescription::encrypted).orElse(true) && passphraseFile.isEmpty();
        try (KeystorePassphrase keystorePassphrase =
                KeystorePassphrase.obtain(withoutPassphrase, passphraseFile, terminal, false)) {
            return keystore.load(key, keystorePassphrase.passphrase())
                    .map(KeyEntry::signer)
                    .orElseThrow(() -> OperatorException.usage("--key " + path + ": no such key file"));
        }
    }
}
