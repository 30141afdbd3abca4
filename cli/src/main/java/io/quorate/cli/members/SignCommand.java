package io.quorate.cli.members;

import io.quorate.cli.options.JsonFiles;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate member sign}: shows an owner request in words, and signs it. It uses no network. */
@Command(
        name = "sign",
        header = "Show and sign an owner request. Needs no network.",
        sortOptions = false,
        description = "%nThe description is decoded from the exact bytes that will be signed. Without a key, the"
                + " command only shows the request.%n",
        footer = {
            "",
            "Example:",
            "  quorate member sign request.json --owner-key owner.json --chain genesis.json --out signed.json"
        })
final class SignCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "REQUEST", description = "The file that a command wrote with --out.")
    private Path file = Path.of("");

    @Mixin
    private final OwnerKeyOptions key = new OwnerKeyOptions();

    @Option(names = "--out", paramLabel = "FILE", description = "The new file for the signed request.")
    private Optional<Path> out = Optional.empty();

    SignCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (key.isGiven() != out.isPresent()) {
            throw OperatorException.usage(
                    "member sign: pass both --owner-key FILE and --out FILE to sign, or neither to show the request");
        }
        RequestFile request = RequestFile.read(file);
        key.checkChain(request.decoded());
        if (out.isEmpty()) {
            request.words().forEach(terminal::show);
        } else {
            Signer owner = key.load(terminal);
            JsonFiles.write(out.get(), key.sign(request, owner, terminal));
            terminal.show("signed with the key " + owner.publicKey().address()
                    + ". At any member's node, run: quorate member submit " + out.get());
        }
        return 0;
    }
}
