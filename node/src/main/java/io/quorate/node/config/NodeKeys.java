package io.quorate.node.config;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The keys that a running node uses.
 *
 * @param node identifies the node to its peers, and signs its evidence and other transactions that call no module
 * @param consensus sign votes; none if the node does not vote
 * @param operator signs the node's own calls that belong to no instance
 * @param keystore where these keys and the keys of instances are stored
 * @param passphrase of the keystore; may be empty only on a development chain
 */
public record NodeKeys(
        KeyEntry node,
        ConsensusKeyring consensus,
        KeyEntry operator,
        Keystore keystore,
        Optional<Passphrase> passphrase) {

    /** The keystore's directory under a base path. */
    public static Path directory(Path basePath) {
        return BasePath.keystore(basePath);
    }

    /**
     * Reads the keys from the keystore, or uses the development keys. Generates the node key and the operator key if
     * they are missing.
     *
     * @param cost with which the node encrypts the keys that it generates
     * @throws OperatorException if the consensus key is missing, or a key does not fit the chain
     * @throws io.quorate.crypto.keystore.KeystoreException if one can't be read
     */
    public static NodeKeys load(NodeConfig config, Map<String, String> environment, ScryptCost cost) {
        Optional<Passphrase> passphrase = passphrase(config, environment);
        Path basePath = config.storage().basePath();
        Keystore keystore = Keystore.openLazily(directory(basePath), cost);
        SignatureScheme votes = Chains.votes(config.genesis());
        if (config.identity().development().isPresent()) {
            var keys = config.identity().development().get();
            Optional<KeyEntry> validator =
                    config.identity().validator() ? Optional.of(keys.consensus(votes)) : Optional.empty();
            return new NodeKeys(
                    keys.node(),
                    ConsensusKeyring.fixed(validator),
                    keys.operator(votes),
                    open(basePath, cost),
                    passphrase);
        }
        Optional<KeyEntry> storedNode = load(keystore, KeyPurpose.NODE, passphrase);
        ConsensusKeyring consensus = ConsensusKeyring.fixed(Optional.empty());
        if (votesLocally(config, keystore)) {
            KeyEntry key = load(keystore, KeyPurpose.CONSENSUS, passphrase).orElseThrow(() -> noConsensusKey(config));

            if (!votes.members().contains(key.scheme())) {
                throw OperatorException.failure(
                        "the consensus key is of scheme " + key.scheme().id() + ", but chain "
                                + config.genesis().name() + " votes with "
                                + config.genesis().scheme()
                                + ": generate a key of that scheme");
            }
            consensus = ConsensusKeyring.open(keystore, passphrase, key, votes);
        }
        // Keys are generated only when all stored ones are accepted.
        KeyEntry operator = open(basePath, cost)
                .loadOrGenerate(KeyPurpose.OPERATOR.id(), KeyPurpose.OPERATOR, votes.newest(), passphrase);
        if (!operator.scheme().equals(SignatureSchemes.ed25519())
                && !votes.members().contains(operator.scheme())) {
            throw OperatorException.failure(
                    "the operator key is of scheme " + operator.scheme().id() + ", which chain "
                            + config.genesis().name() + " does not accept: generate a key of "
                            + votes.newest().id());
        }
        if (config.identity().validator()
                && operator.scheme().equals(SignatureSchemes.ed25519())
                && !votes.newest().equals(operator.scheme())) {
            LoggerFactory.getLogger("quorate.node")
                    .warn(
                            "the operator key is Ed25519, so a quantum computer could sign as this member: use an operator key of {}",
                            votes.newest().id());
        }
        KeyEntry node =
                storedNode.orElseGet(() -> keystore.loadOrGenerate(KeyPurpose.NODE.id(), KeyPurpose.NODE, passphrase));
        return new NodeKeys(node, consensus, operator, keystore, passphrase);
    }

    /** The consensus keys that the node would load with {@code --validator}. Reads key files, but decrypts none. */
    public List<PublicKey> storedConsensusKeys(NodeConfig config) {
        Optional<DevelopmentKeys> development = config.identity().development();
        if (development.isPresent()) {
            return List.of(
                    development.get().consensus(Chains.votes(config.genesis())).publicKey());
        }
        List<PublicKey> stored = new ArrayList<>();
        for (String name : ConsensusKeyring.NAMES) {
            try {
                keystore.describe(name).ifPresent(key -> stored.add(key.publicKey()));
            } catch (KeystoreException e) {
                // A full node does not need the file, so it starts nevertheless.
                LoggerFactory.getLogger("quorate.node").warn("{}", e.getMessage());
            }
        }
        return stored;
    }

    /** Adds the problems with the passphrase and the stored keys, and writes nothing. */
    static void check(NodeConfig config, Map<String, String> environment, Problems problems) {
        Optional<Optional<Passphrase>> passphrase = problems.attempt(() -> passphrase(config, environment));
        if (config.identity().development().isPresent()) {
            return;
        }
        Keystore keystore = Keystore.openLazily(directory(config.storage().basePath()));
        List<String> names = new ArrayList<>(List.of(KeyPurpose.NODE.id(), KeyPurpose.OPERATOR.id()));
        if (config.identity().validator()) {
            names.addAll(ConsensusKeyring.NAMES);
        }
        // A keystore that is no directory is one problem, and not another one for each key.
        if (Files.isDirectory(directory(config.storage().basePath()))) {
            names.forEach(name -> problems.check(() -> keystore.describe(name)));
        }
        // One check decrypts all keys, because a wrong passphrase is only one problem.
        passphrase.ifPresent(secret -> problems.check(() -> {
            load(keystore, KeyPurpose.NODE, secret);
            if (votesLocally(config, keystore)) {
                load(keystore, KeyPurpose.CONSENSUS, secret);
            }
            load(keystore, KeyPurpose.OPERATOR, secret);
        }));
        problems.check(() -> {
            if (votesLocally(config, keystore) && !FileErrors.exists(keystore.path(KeyPurpose.CONSENSUS.id()))) {
                throw noConsensusKey(config);
            }
        });
    }

    private static Optional<Passphrase> passphrase(NodeConfig config, Map<String, String> environment) {
        Optional<Passphrase> passphrase =
                PassphraseSource.read(config.identity().passphraseFile(), environment);
        if (passphrase.isEmpty() && !config.genesis().development()) {
            throw OperatorException.failure("the keystore needs a passphrase on chain "
                    + config.genesis().name() + ", which is not for development: give --passphrase-file or set "
                    + PassphraseSource.VARIABLE);
        }
        return passphrase;
    }

    /** With a signer, a local key is needed only until the validator has rotated away from it. */
    private static boolean votesLocally(NodeConfig config, Keystore keystore) {
        return config.identity().validator()
                && (config.voting().signer().isEmpty()
                        || keystore.describe(KeyPurpose.CONSENSUS.id()).isPresent());
    }

    private static OperatorException noConsensusKey(NodeConfig config) {
        Path basePath = config.storage().basePath();
        return OperatorException.failure("there is no consensus key in " + directory(basePath)
                + ": check --base-path, or restore the key from a backup; only a new validator creates one, with"
                + " quorate key generate --purpose consensus"
                + schemeOption(config.genesis()) + " --base-path " + basePath);
    }

    /** The option that names the chain's scheme, if that is not the default. */
    private static String schemeOption(Genesis genesis) {
        return genesis.scheme().equals(SignatureSchemes.ed25519().id())
                ? ""
                : " --scheme " + Chains.votes(genesis).members().getFirst().id();
    }

    /** The keystore is the first thing that a node writes, so an unwritable base path is reported here. */
    private static Keystore open(Path basePath, ScryptCost cost) {
        try {
            return Keystore.open(directory(basePath), cost);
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
