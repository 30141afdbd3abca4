package io.quorate.cli.transactions;

import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for signing locally with a key file, and for verifying the results locally. */
public final class SigningOptions {
    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description =
                    "Sign locally with this key file (from quorate key generate); the node never sees the key. With --chain, also verify the transaction's receipt.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description =
                    "File with the passphrase of --key-file on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Mixin
    private final ExpectedChain chain = new ExpectedChain();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    /** The client that signs locally; empty if {@code --key-file} was not given. */
    public Optional<SigningClient> client(RpcClient client, Terminal terminal) throws InterruptedException {
        if (file.isEmpty()) {
            if (passphraseFile.isPresent() || trusted.block().isPresent()) {
                throw OperatorException.usage("--trusted and --passphrase-file require --key-file FILE");
            }
            return Optional.empty();
        }
        Optional<ReceiptTrust> trust = trusted.against(chain.genesis());
        Signer signer = KeyFiles.load("--key-file", file.get(), passphraseFile, terminal);
        return Optional.of(
                trust.isPresent() ? SigningClient.of(client, signer, trust.get()) : new SigningClient(client, signer));
    }
}
