package io.quorate.cli.members;

import io.quorate.api.text.Nearest;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.options.JsonFiles;
import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate member prove-key}: writes a key's proof of possession on the host that has the key. */
@Command(
        name = "prove-key",
        header = "Write a new key's proof of possession. Needs no network.",
        sortOptions = false,
        description =
                "%nRun it on the host that has the key. The proof holds no secret: take it to the member's owner.%n",
        footer = {
            "",
            "Example:",
            "  quorate member prove-key --key-file data/keystore/node.json --role node --member acme --owner OWNERKEY --out proof.json"
        })
final class ProveKeyCommand implements Callable<Integer> {
    private static final List<Role> ROLES =
            List.of(Role.OWNER, Role.OPERATOR, Role.INSTANCE, Role.NODE, Role.CONSENSUS);

    private final Terminal terminal;

    @Option(
            names = "--key-file",
            required = true,
            paramLabel = "FILE",
            description = "The new key's file, from quorate key generate.")
    private Path file = Path.of("");

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File with its passphrase on the first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Option(
            names = "--role",
            required = true,
            paramLabel = "ROLE",
            description = "owner, operator, instance, node or consensus.")
    private String role = "";

    @Option(names = "--member", required = true, paramLabel = "NAME", description = "The member.")
    private String member = "";

    @Option(
            names = "--owner",
            paramLabel = "KEY",
            description = "The member's owner key, as quorate member show prints it. Not for a new owner key.")
    private Optional<String> owner = Optional.empty();

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file; must not exist.")
    private Path out = Path.of("");

    ProveKeyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        List<String> labels = ROLES.stream().map(Members::label).toList();
        if (!labels.contains(role)) {
            throw OperatorException.usage(
                    "--role: unknown role \"" + Nearest.shortened(role) + "\"; " + Nearest.hint(role, labels));
        }
        Role chosen = ROLES.get(labels.indexOf(role));
        if (owner.isPresent() == (chosen == Role.OWNER)) {
            throw OperatorException.usage(
                    owner.isPresent()
                            ? "a new owner key names itself as the owner: omit --owner"
                            : "--owner KEY is required: quorate member show " + member + " prints it");
        }
        String name = OperatorException.check("--member: ", () -> Identifiers.require("the name of a member", member));
        Optional<PublicKey> named =
                owner.map(hex -> OperatorException.check("--owner " + hex + ": ", () -> PublicKey.fromHex(hex)));
        Signer key = KeyFiles.load("--key-file", file, passphraseFile, terminal);
        JsonFiles.write(out, KeyProofFile.of(key, name, named.orElse(key.publicKey()), chosen));
        terminal.show("wrote the proof of " + role + " key " + key.publicKey().address() + " of member " + name + " to "
                + out);
        return 0;
    }
}
