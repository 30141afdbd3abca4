package io.quorate.cli.signer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.cli.options.JsonFiles;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.options.SignerProofFile;
import io.quorate.cli.terminal.CliJson;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.config.OperatorException;
import io.quorate.node.signer.SignerHome;
import io.quorate.node.signer.SignerJournal;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code quorate signer}: see signer.md, Move a validator to a signer. */
@Command(
        name = "signer",
        header = "Keep consensus keys on another host, in a PKCS #11 token or a keystore.",
        synopsisSubcommandLabel = "COMMAND",
        description =
                "%nRun these commands on the signer's host. Its node needs --signer ADDRESS: see docs/operate/signer.md.%n",
        footer = {
            "",
            "Examples:",
            "  quorate signer new-key --base-path signer --chain genesis.json --key-name first",
            "  quorate signer run --base-path signer --chain genesis.json --node PEER_ID",
            "",
            "This product includes software developed by Stiftung SIC."
        })
public final class SignerCommand {
    private static final String KEY_HELP = "The name of the key at this signer.";
    private static final String OUT_HELP = "Output file; must not exist.";
    private static final String ACCOUNT_HELP = "The member's account, as quorate member show --json prints it.";
    private static final Pattern ROUND = Pattern.compile("([0-9]{1,18})/([0-9]{1,18})");

    private final Terminal terminal;

    public SignerCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command with all its subcommands. */
    public CommandSpec specification() {
        return CommandSpec.forAnnotatedObject(this)
                .addSubcommand("run", new CommandLine(new RunSignerCommand(terminal)));
    }

    @Command(
            name = "new-key",
            header = "Generate a consensus key, and begin its journal.",
            description = "%nWithout --token the key is stored in the signer's keystore. A running signer loads it"
                    + " at its next start.%n",
            footer = {
                "",
                "Example:",
                "  quorate signer new-key --base-path signer --chain genesis.json --key-name first \\",
                "    --pkcs11-library /usr/lib/softhsm/libsofthsm2.so --token quorate --pin-file pin"
            })
    int newKey(
            @Mixin SignerOptions signer,
            @Option(names = "--key-name", required = true, paramLabel = "NAME", description = KEY_HELP) String name,
            @Mixin SignerSecrets secrets,
            @Option(names = "--pkcs11-library", paramLabel = "FILE", description = "The token's driver.")
                    Optional<Path> library,
            @Option(
                            names = "--token",
                            paramLabel = "LABEL",
                            description = "The token in which an Ed25519 key is generated.")
                    Optional<String> token) {
        if (library.isPresent() != token.isPresent()) {
            throw OperatorException.usage("--pkcs11-library and --token belong together: give both");
        }
        SignatureScheme votes = Chains.votes(signer.genesis());
        SignerHome home = secrets.open(signer, terminal);
        if (token.isEmpty()) {
            home.generate(name, signer.chain(), votes.newest());
        } else if (votes.members().contains(SignatureSchemes.ed25519())) {
            home.generateInToken(name, signer.chain(), library.orElseThrow(), token.get());
        } else {
            throw OperatorException.usage("only ed25519 keys can be in a token, and this chain votes with " + votes.id()
                    + ": omit --token and --pkcs11-library to use the signer's keystore");
        }
        return show(signer.basePath(), false);
    }

    @Command(
            name = "show",
            header = "Show the signer's peer id and public keys.",
            footer = {"", "Example:", "  quorate signer show --base-path signer"})
    int show(
            @Option(names = "--base-path", required = true, paramLabel = "DIR", description = "The signer's base path.")
                    Path basePath,
            @Option(names = "--json", description = "Print JSON.") boolean json) {
        SignerHome home = new SignerHome(basePath);
        if (json) {
            ObjectNode shown = Json.object().put("peerId", home.peerId().text());
            ObjectNode keys = shown.putObject("keys");
            home.names().forEach(name -> keys.put(name, home.publicKey(name).toHex()));
            terminal.print(CliJson.pretty(shown));
        } else {
            terminal.print("peer id: " + home.peerId());
            for (String name : home.names()) {
                terminal.show("key " + name + ": " + home.publicKey(name).brief() + " in "
                        + home.tokenKey(name).map(key -> "token " + key.token()).orElse("the keystore"));
            }
        }
        return 0;
    }

    @Command(
            name = "prove-rotation",
            header = "Write a proof of possession for key rotate.",
            description = "%nA rotation needs the signatures of the new and the old key. If the signer also holds the"
                    + " old key, the proof contains both.%n",
            footer = {
                "",
                "Example:",
                "  quorate signer prove-rotation --base-path signer --chain genesis.json --key-name first \\",
                "    --account ACCOUNT --old-key OLDKEY --out rotation.json"
            })
    int proveRotation(
            @Mixin SignerOptions signer,
            @Option(names = "--key-name", required = true, paramLabel = "NAME", description = KEY_HELP) String name,
            @Mixin SignerSecrets secrets,
            @Option(names = "--account", required = true, paramLabel = "KEY", description = ACCOUNT_HELP)
                    String account,
            @Option(
                            names = "--old-key",
                            required = true,
                            paramLabel = "KEY",
                            description = "The public key that votes now.")
                    String oldKey,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = OUT_HELP) Path out) {
        SignerHome home = secrets.open(signer, terminal);
        PublicKey old = key("--old-key", oldKey);
        byte[] statement = KeyProofs.rotation(signer.chain(), key("--account", account), old, home.publicKey(name));
        Optional<Signature> oldProof = home.names().stream()
                .filter(other -> home.publicKey(other).equals(old))
                .findFirst()
                .map(other -> home.signer(other).sign(statement));
        return write(
                out,
                new SignerProofFile(home.publicKey(name), home.signer(name).sign(statement), oldProof),
                "key rotate --proof");
    }

    @Command(
            name = "prove-join",
            header = "Write a proof of possession for validator join.",
            footer = {
                "",
                "Example:",
                "  quorate signer prove-join --base-path signer --chain genesis.json --key-name first \\",
                "    --account ACCOUNT --out join.json"
            })
    int proveJoin(
            @Mixin SignerOptions signer,
            @Option(names = "--key-name", required = true, paramLabel = "NAME", description = KEY_HELP) String name,
            @Mixin SignerSecrets secrets,
            @Option(names = "--account", required = true, paramLabel = "KEY", description = ACCOUNT_HELP)
                    String account,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = OUT_HELP) Path out) {
        PublicKey served = key("--account", account);
        return write(
                out,
                SignerProofFile.toJoin(secrets.open(signer, terminal).signer(name), signer.chain(), served),
                "validator join --proof");
    }

    @Command(
            name = "prove-key",
            header = "Write a proof of possession for member replace-consensus-key.",
            footer = {
                "",
                "Example:",
                "  quorate signer prove-key --base-path signer --chain genesis.json --key-name first \\",
                "    --member acme --owner OWNERKEY --out proof.json"
            })
    int proveKey(
            @Mixin SignerOptions signer,
            @Option(names = "--key-name", required = true, paramLabel = "NAME", description = KEY_HELP) String name,
            @Mixin SignerSecrets secrets,
            @Option(names = "--member", required = true, paramLabel = "NAME", description = "The member.")
                    String member,
            @Option(
                            names = "--owner",
                            required = true,
                            paramLabel = "KEY",
                            description = "The member's owner key, as quorate member show prints it.")
                    String owner,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = OUT_HELP) Path out) {
        String checked =
                OperatorException.check("--member: ", () -> Identifiers.require("the name of a member", member));
        PublicKey ownerKey = key("--owner", owner);
        return write(
                out,
                KeyProofFile.of(secrets.open(signer, terminal).signer(name), checked, ownerKey, Role.CONSENSUS),
                "member replace-consensus-key");
    }

    private int write(Path out, Record proof, String command) {
        JsonFiles.write(out, proof);
        terminal.show("wrote " + out + ": pass it to quorate " + command);
        return 0;
    }

    @Command(
            name = "lower-floor",
            header = "Lower the floor, the round up to which the signer refuses to sign.",
            description = "%nUse this after a faulty node has raised the floor by asking for votes in future rounds."
                    + " Stop the signer first. To rule out conflicting votes, the signer never signs again in an"
                    + " epoch in which the key has signed, which usually includes the current one.%n",
            footer = {
                "",
                "Example:",
                "  quorate signer lower-floor --base-path signer --chain genesis.json --key-name first --epoch 42"
            })
    int lowerFloor(
            @Mixin SignerOptions signer,
            @Option(names = "--key-name", required = true, paramLabel = "NAME", description = KEY_HELP) String name,
            @Option(names = "--epoch", required = true, paramLabel = "N", description = "The chain's current epoch.")
                    long epoch) {
        try (SignerJournal journal = new SignerHome(signer.basePath()).journal(name, signer.chain())) {
            List<Epoch> closed =
                    OperatorException.check("--epoch: ", () -> journal.history().lowerFloor(new Epoch(epoch)));
            terminal.print("key " + name + " signs from epoch " + epoch + " on"
                    + (closed.isEmpty() ? "" : ", except in the epochs " + closed));
        }
        return 0;
    }

    @Command(
            name = "resume",
            header = "Forget the votes of one round, at the risk of equivocation.",
            description =
                    "%nUse this only if the chain cannot complete the round without this validator. If anybody holds a"
                            + " forgotten vote, the validator can be slashed and jailed permanently. Stop the signer first,"
                            + " and"
                            + " run quorate key protection resume --round at the node too.%n",
            footer = {
                "",
                "Example:",
                "  quorate signer resume --base-path signer --chain genesis.json --key-name first --round 42/1017"
            })
    int resume(
            @Mixin SignerOptions signer,
            @Option(names = "--key-name", required = true, paramLabel = "NAME", description = KEY_HELP) String name,
            @Option(
                            names = "--round",
                            required = true,
                            paramLabel = "EPOCH/VIEW",
                            description = "The round, as quorate diagnose prints it.")
                    String text) {
        Round round = round("--round", text);
        try (SignerJournal journal = new SignerHome(signer.basePath()).journal(name, signer.chain())) {
            List<Vote> forgotten = journal.history().resume(round);
            if (forgotten.isEmpty()) {
                throw OperatorException.failure("key " + name + " has no stored vote of round " + round
                        + ", and its floor is " + journal.history().floor() + ": check --round");
            }
            forgotten.forEach(vote -> terminal.print(
                    "forgot " + vote.subject() + ": a vote that contradicts it is evidence of equivocation"));
        }
        return 0;
    }

    @Command(
            name = "recover",
            header = "Begin a new journal for a key whose journal is lost or damaged.",
            description =
                    "%nMove a damaged journal away first. The key must never have signed above the floor: read the"
                            + " current round from other members' nodes, after the signer has stopped. If the node may have"
                            + " been compromised, rotate to a new key instead.%n",
            footer = {
                "",
                "Example:",
                "  quorate signer recover --base-path signer --chain genesis.json --key-name first --floor 42/1017"
            })
    int recover(
            @Mixin SignerOptions signer,
            @Option(names = "--key-name", required = true, paramLabel = "NAME", description = KEY_HELP) String name,
            @Option(
                            names = "--floor",
                            required = true,
                            paramLabel = "EPOCH/VIEW",
                            description = "Nothing is signed in this round or below.")
                    String text) {
        Round floor = round("--floor", text);
        new SignerHome(signer.basePath()).recover(name, signer.chain(), floor);
        terminal.print("key " + name + " has a new journal, and signs above round " + floor);
        return 0;
    }

    private static Round round(String option, String text) {
        Matcher parts = ROUND.matcher(text);
        if (!parts.matches()) {
            throw OperatorException.usage(option + " " + text + ": expected EPOCH/VIEW, such as 42/1017");
        }
        return Round.of(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    private static PublicKey key(String option, String hex) {
        return OperatorException.check(option + " must be a public key in hexadecimal: ", () -> PublicKey.fromHex(hex));
    }
}
