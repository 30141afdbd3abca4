package io.quorate.cli.signer;

import io.quorate.api.json.Json;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.Rounds;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.signer.SignerHome;
import io.quorate.node.signer.SignerJournal;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate signer}: see signer.md, Move a validator to a signer. */
@Command(
        name = "signer",
        addMethodSubcommands = false,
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
public final class SignerCommand implements CommandGroup {
    static final String KEY_HELP = "The name of the key at this signer.";

    private final Terminal terminal;

    public SignerCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(new RunSignerCommand(terminal), new ProveCommand(terminal));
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
            terminal.print(shown.toPrettyString());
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
        Round floor = Rounds.parse("--floor", text);
        new SignerHome(signer.basePath()).recover(name, signer.chain(), floor);
        terminal.print("key " + name + " has a new journal, and signs above round " + floor);
        return 0;
    }
}
