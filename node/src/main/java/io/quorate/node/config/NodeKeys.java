package io.quorate.node.config;

import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The keys that a running node uses.
 *
 * @param node identifies the node to its peers, and signs its evidence and other transactions that call no module
 * @param validator sign votes; none if the node does not vote
 * @param account signs the node's own calls that belong to no instance
 * @param keystore where these keys and the keys of instances are stored
 * @param passphrase of the keystore; may be empty only on a development chain
 */
public record NodeKeys(
        KeyEntry node,
        ValidatorKeyring validator,
        KeyEntry account,
        Keystore keystore,
        Optional<Passphrase> passphrase) {

    /** The keystore's directory under a base path. */
    public static Path directory(Path basePath) {
        return BasePath.keystore(basePath);
    }

    /**
     * Reads the keys from the keystore, or uses the development keys. Generates the node key and the account key if
     * they are missing.
     *
     * @throws OperatorException if the validator key is missing, or a key does not fit the chain
     * @throws io.quorate.crypto.keystore.KeystoreException if one can't be read
     */
    public static NodeKeys load(NodeConfig config, Map<String, String> environment) {
        Optional<Passphrase> passphrase =
                PassphraseSource.read(config.identity().passphraseFile(), environment);
        if (passphrase.isEmpty() && !config.genesis().development()) {
            throw OperatorException.failure("the keystore needs a passphrase on chain "
                    + config.genesis().name() + ", which is not for development: give --passphrase-file or set "
                    + PassphraseSource.VARIABLE);
        }
        Path basePath = config.storage().basePath();
        Keystore keystore = Keystore.openLazily(directory(basePath));
        SignatureScheme votes = Chains.votes(config.genesis());
        if (config.identity().development().isPresent()) {
            var keys = config.identity().development().get();
            Optional<KeyEntry> validator =
                    config.identity().validator() ? Optional.of(keys.validator(votes)) : Optional.empty();
            return new NodeKeys(
                    keys.node(), ValidatorKeyring.fixed(validator), keys.account(votes), open(basePath), passphrase);
        }
        Optional<KeyEntry> storedNode = load(keystore, KeyPurpose.NODE, passphrase);
        ValidatorKeyring validator = ValidatorKeyring.fixed(Optional.empty());
        // With a signer, a local key is needed only until the validator has rotated away from it.
        if (config.identity().validator()
                && (config.voting().signer().isEmpty()
                        || keystore.describe(KeyPurpose.VALIDATOR.id()).isPresent())) {
            KeyEntry key = load(keystore, KeyPurpose.VALIDATOR, passphrase)
                    .orElseThrow(() -> OperatorException.failure("there is no validator key in " + directory(basePath)
                            + ": create one with quorate key generate --purpose validator"
                            + schemeOption(config.genesis()) + " --base-path " + basePath));

            if (!votes.members().contains(key.scheme())) {
                throw OperatorException.failure(
                        "the validator key is of scheme " + key.scheme().id() + ", but chain "
                                + config.genesis().name() + " votes with "
                                + config.genesis().scheme()
                                + ": generate a key of that scheme");
            }
            validator = ValidatorKeyring.open(keystore, passphrase, key, votes);
        }
        // Keys are generated only when all stored ones are accepted.
        KeyEntry account =
                open(basePath).loadOrGenerate(KeyPurpose.ACCOUNT.id(), KeyPurpose.ACCOUNT, votes.newest(), passphrase);
        if (account.scheme() != SignatureSchemes.ed25519() && !votes.members().contains(account.scheme())) {
            throw OperatorException.failure(
                    "the account key is of scheme " + account.scheme().id() + ", which chain "
                            + config.genesis().name() + " does not accept: generate a key of "
                            + votes.newest().id());
        }
        if (config.identity().validator()
                && account.scheme() == SignatureSchemes.ed25519()
                && votes.newest() != account.scheme()) {
            LoggerFactory.getLogger("quorate.node")
                    .warn(
                            "the account key is Ed25519, so a quantum computer could replace this validator: hold stake with an account of {}",
                            votes.newest().id());
        }
        KeyEntry node =
                storedNode.orElseGet(() -> keystore.loadOrGenerate(KeyPurpose.NODE.id(), KeyPurpose.NODE, passphrase));
        return new NodeKeys(node, validator, account, keystore, passphrase);
    }

    /** The option that names the chain's scheme, if that is not the default. */
    private static String schemeOption(Genesis genesis) {
        return genesis.scheme().equals(SignatureSchemes.ed25519().id())
                ? ""
                : " --scheme " + Chains.votes(genesis).members().get(0).id();
    }

    /** The keystore is the first thing that a node writes, so an unwritable base path is reported here. */
    private static Keystore open(Path basePath) {
        try {
            return Keystore.open(directory(basePath));
        } catch (KeystoreException e) {
            if (e.getCause() instanceof IOException cause) {
                throw OperatorException.failure(
                        "cannot create directory " + directory(basePath) + " (" + FileErrors.reason(cause)
                                + "): choose a --base-path you can write to",
                        e);
            }
            throw e;
        }
    }

    private static Optional<KeyEntry> load(Keystore keystore, KeyPurpose purpose, Optional<Passphrase> passphrase) {
        Optional<KeyEntry> key = keystore.load(purpose.id(), passphrase);
        key.filter(entry -> entry.purpose() != purpose).ifPresent(entry -> {
            throw OperatorException.failure("the key file " + purpose.id() + ".json holds a key for "
                    + entry.purpose().id() + ": keys of two purposes were swapped");
        });
        return key;
    }
}
