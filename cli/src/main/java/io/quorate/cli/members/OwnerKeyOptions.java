package io.quorate.cli.members;

import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.cli.options.Confirmation;
import io.quorate.cli.options.DevelopmentKeyOptions;
import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that choose the owner key and the chain that it may sign for. Every owner request is signed here. */
final class OwnerKeyOptions {
    @Option(
            names = "--owner-key",
            paramLabel = "FILE",
            description = "Show the request, and sign it with this key file of the member's owner.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description =
                    "File with the passphrase of --owner-key on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Mixin
    private final ExpectedChain chain = new ExpectedChain();

    @Mixin
    private final DevelopmentKeyOptions development = new DevelopmentKeyOptions();

    @Mixin
    private final SchemeOption scheme = new SchemeOption();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    boolean isGiven() {
        if (file.isPresent() && development.get().isPresent()) {
            throw OperatorException.usage(
                    "--owner-key and --" + development.get().orElseThrow().id() + " are mutually exclusive");
        }
        return file.isPresent() || development.get().isPresent();
    }

    /** The owner keys by name, if several development names and no key file were given. Otherwise it is empty. */
    SortedMap<String, Signer> severalDevelopmentOwners() {
        SortedMap<String, Signer> owners = new TreeMap<>();
        if (file.isEmpty() && development.all().size() > 1) {
            development
                    .all()
                    .forEach(keys ->
                            owners.put(keys.id(), keys.owner(scheme.scheme()).signer()));
        }
        return owners;
    }

    /** The key, if one {@linkplain #isGiven is given}. */
    Signer load(Terminal terminal) {
        return development
                .get()
                .map(keys -> keys.owner(scheme.scheme()).signer())
                .orElseGet(() -> KeyFiles.load("--owner-key", file.orElseThrow(), passphraseFile, terminal));
    }

    /**
     * Shows a request on standard error, decoded from the bytes that are signed, and signs it once the owner has
     * agreed. Everybody has the development keys, so there is nobody to ask for those.
     */
    RequestFile sign(RequestFile request, Signer owner, Terminal terminal) {
        request.words().forEach(terminal.messages()::show);
        if (file.isPresent()) {
            confirmation.require("Sign this request with the owner key?", terminal);
        }
        return request.signedBy(owner);
    }

    void checkChain(OwnerRequest request) {
        Hash named = Proposals.id(request.getChainId());
        if (chain.genesis()
                .filter(genesis -> !genesis.chain().hash().equals(named))
                .isPresent()) {
            throw OperatorException.failure("the request is for the chain " + named + ", which is not "
                    + chain.name().orElseThrow());
        }
    }
}
