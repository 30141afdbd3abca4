package io.quorate.system.harness;

import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.http.TlsPaths;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.config.NodeKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files of a {@link TestNetwork}. Those in the directory {@code net} are laid out as {@code quorate testnet} does it.
 *
 * @param authority the certificate of the authority that has issued {@code tls} for all nodes
 */
public record NetworkFiles(Path directory, Path authority, TlsPaths tls) {
    Path net() {
        return directory.resolve("net");
    }

    public Path genesis() {
        return net().resolve("genesis.json");
    }

    /** A token that all nodes accept, for commands that fail over. */
    public Path sharedToken() {
        return directory.resolve("shared.token");
    }

    Path validatorSettings(String validator) {
        return net().resolve(validator).resolve("node.toml");
    }

    public Path basePath(String node) {
        return net().resolve(node).resolve("data");
    }

    /** The passphrase of the keys of all nodes of a member. */
    Path passphrase(String member) {
        return net().resolve(member).resolve("passphrase");
    }

    Path keyFile(String node, String purpose) {
        return NodeKeys.directory(basePath(node)).resolve(purpose + ".json");
    }

    public String peerId(String node) {
        return PeerIds.of(publicKey(NodeKeys.directory(basePath(node)), "node")).toString();
    }

    Signer operator(String member) {
        return KeyFiles.load(
                "--key-file", keyFile(member, "operator"), Optional.of(passphrase(member)), Terminal.system());
    }

    PublicKey owner(String member) {
        return publicKey(ownerDirectory(member), "owner");
    }

    /** The options with which a command signs as the owner of a member. */
    public List<String> ownerOptions(String member) {
        return List.of(
                "--yes",
                "--owner-key=" + ownerDirectory(member).resolve("owner.json"),
                "--passphrase-file=" + ownerDirectory(member).resolve("passphrase"));
    }

    private Path ownerDirectory(String member) {
        return net().resolve("owners").resolve(member);
    }

    private static PublicKey publicKey(Path keystore, String name) {
        return Keystore.open(keystore).describe(name).orElseThrow().publicKey();
    }
}
