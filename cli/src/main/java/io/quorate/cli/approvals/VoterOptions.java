package io.quorate.cli.approvals;

import io.quorate.api.rpc.BuiltInAnswers.Instance;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.ChainOption;
import io.quorate.cli.options.Confirmation;
import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.OperatorException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of the commands that sign a statement: the decision, the voter and the key. */
final class VoterOptions {

    @Parameters(paramLabel = "TOPIC", description = "The request's full topic. Your own member's name may be omitted.")
    private String topic = "";

    @Option(names = "--comment", paramLabel = "TEXT", description = "One line that all members can read.")
    private String comment = "";

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Option(
            names = "--instance",
            required = true,
            paramLabel = "INSTANCE",
            description = "The instance whose vote it is.")
    private String instance = "";

    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description =
                    "Sign by ssh-keygen with this private key, or with the key in ssh-agent that this public key names.")
    private Optional<Path> sshKey = Optional.empty();

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "Sign with this key file (from quorate key generate).")
    private Optional<Path> keyFile = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description =
                    "File with the passphrase of --key-file on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    /** Whether the command will ask a person before it signs. */
    boolean asks() {
        return confirmation.asks();
    }

    String comment() {
        return OperatorException.check("--comment: ", () -> VoteStatement.requireComment(comment));
    }

    /** Completes the names. If the instance's name is full, the node has no say in which topic is meant. */
    VoterClient voter(RpcClient client) throws InterruptedException {
        ReceiptTrust trust = new ReceiptTrust(chain.genesis(), trusted.pin());
        String name = Names.member(instance).isPresent()
                ? instance
                : CallerNamespace.ofNode(client).complete(instance);
        var unused = OperatorException.check("--instance: ", () -> Names.requireFull("an instance", name));
        return new VoterClient(client, trust, name, Names.complete(Names.member(name), topic));
    }

    /**
     * Loads the key, and checks that it is the one that the chain has for the voter.
     *
     * @param keyOfVote for a withdrawal, the key that signed the vote, which is accepted even if it is revoked
     */
    StatementSigner signer(VoterClient voter, Optional<VoterKey> keyOfVote, Terminal terminal)
            throws InterruptedException {
        if (sshKey.isPresent() == keyFile.isPresent()) {
            throw OperatorException.usage(
                    sshKey.isPresent()
                            ? "--ssh-key and --key-file are mutually exclusive"
                            : "name your key with --ssh-key or --key-file, or save it with quorate profile set");
        }
        StatementSigner signer = sshKey.isPresent()
                ? SshKeygen.of(sshKey.get(), terminal)
                : new StatementSigner.QuorateKey(
                        KeyFiles.load("--key-file", keyFile.orElseThrow(), passphraseFile, terminal));
        Optional<VoterKey> key = signer.publicKey();
        if (keyOfVote.isPresent() && (key.isEmpty() || key.equals(keyOfVote))) {
            return signer;
        }
        Instance registered = RegisteredInstances.named(voter.client(), voter.name());
        if (registered.revoked()) {
            throw OperatorException.failure(
                    voter.name() + " is revoked: ask an operator of your member to register a new key");
        }
        VoterKey expected = RegisteredInstances.key(registered);
        if (key.isPresent() && !key.get().equals(expected)) {
            throw OperatorException.failure("your key is " + key.get().fingerprint() + ", but the key of "
                    + voter.name() + " is " + expected.fingerprint() + ": sign with that one");
        }
        return signer;
    }

    /**
     * Says what is about to happen, and asks unless {@code --yes} was given.
     *
     * @throws OperatorException unless the answer is yes
     */
    void confirm(String action, Terminal terminal) {
        terminal.messages()
                .show(action + (comment.isEmpty() ? "" : ", with the comment " + Quoted.whole(comment)) + ".");
        confirmation.require("There is no second vote on this request. Continue?", terminal);
    }
}
