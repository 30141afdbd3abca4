package io.quorate.cli.signer;

import io.quorate.chain.module.Identifiers;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.cli.options.JsonFiles;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.options.SignerProofFile;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.signer.SignerHome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate signer prove}: writes the proof of possession with which a signer's key becomes a consensus key. */
@Command(
        name = "prove",
        header = "Write a key's proof of possession, to join, to rotate or to replace a lost key.",
        sortOptions = false,
        description = "%nA rotation needs the signatures of the new and the old key. If the signer also holds the"
                + " old key, the proof contains both.%n",
        footer = {
            "",
            "Example:",
            "  quorate signer prove --base-path signer --chain genesis.json --key-name first \\",
            "    --for rotation --account ACCOUNT --old-key OLDKEY --out rotation.json"
        })
final class ProveCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final SignerOptions signer = new SignerOptions();

    @Option(names = "--key-name", required = true, paramLabel = "NAME", description = SignerCommand.KEY_HELP)
    private String name = "";

    @Mixin
    private final SignerSecrets secrets = new SignerSecrets();

    @Option(
            names = "--for",
            required = true,
            paramLabel = "PURPOSE",
            description = "join (for validator join), rotation (for key rotate) or replacement (for member"
                    + " replace-consensus-key).")
    private String purpose = "";

    @Option(
            names = "--account",
            paramLabel = "KEY",
            description = "For join and rotation: the member's account, as quorate member show --json prints it.")
    private Optional<String> account = Optional.empty();

    @Option(names = "--old-key", paramLabel = "KEY", description = "For rotation: the public key that votes now.")
    private Optional<String> oldKey = Optional.empty();

    @Option(names = "--member", paramLabel = "NAME", description = "For replacement: the member.")
    private Optional<String> member = Optional.empty();

    @Option(
            names = "--owner",
            paramLabel = "KEY",
            description = "For replacement: the member's owner key, as quorate member show prints it.")
    private Optional<String> owner = Optional.empty();

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file; must not exist.")
    private Path out = Path.of("");

    ProveCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        switch (purpose) {
            case "join" -> write(join(), "validator join --proof");
            case "rotation" -> write(rotation(), "key rotate --proof");
            case "replacement" -> write(replacement(), "member replace-consensus-key");
            default -> throw OperatorException.usage("--for must be join, rotation or replacement");
        }
        return 0;
    }

    private SignerProofFile join() {
        requireExactly("--account");
        PublicKey served = key("--account", account.orElseThrow());
        return SignerProofFile.toJoin(secrets.open(signer, terminal).signer(name), signer.chain(), served);
    }

    private SignerProofFile rotation() {
        requireExactly("--account", "--old-key");
        PublicKey served = key("--account", account.orElseThrow());
        PublicKey old = key("--old-key", oldKey.orElseThrow());
        SignerHome home = secrets.open(signer, terminal);
        byte[] statement = KeyProofs.rotation(signer.chain(), served, old, home.publicKey(name));
        Optional<Signature> oldProof = home.names().stream()
                .filter(other -> home.publicKey(other).equals(old))
                .findFirst()
                .map(other -> home.signer(other).sign(statement));
        return new SignerProofFile(home.publicKey(name), home.signer(name).sign(statement), oldProof);
    }

    private KeyProofFile replacement() {
        requireExactly("--member", "--owner");
        String checked = OperatorException.check(
                "--member: ", () -> Identifiers.require("the name of a member", member.orElseThrow()));
        PublicKey ownerKey = key("--owner", owner.orElseThrow());
        return KeyProofFile.of(secrets.open(signer, terminal).signer(name), checked, ownerKey, Role.CONSENSUS);
    }

    /** An option of another purpose is refused, because the user would believe that the proof is bound to its value. */
    private void requireExactly(String... needed) {
        new TreeMap<>(Map.of("--account", account, "--old-key", oldKey, "--member", member, "--owner", owner))
                .forEach((option, value) -> {
                    if (value.isPresent() != List.of(needed).contains(option)) {
                        throw OperatorException.usage("--for " + purpose + " takes " + String.join(" and ", needed)
                                + (value.isPresent() ? ": omit " : ": add ") + option);
                    }
                });
    }

    private void write(Record proof, String command) {
        JsonFiles.write(out, proof);
        terminal.show("wrote " + out + ": pass it to quorate " + command);
    }

    private static PublicKey key(String option, String hex) {
        return OperatorException.check(option + " must be a public key in hexadecimal: ", () -> PublicKey.fromHex(hex));
    }
}
