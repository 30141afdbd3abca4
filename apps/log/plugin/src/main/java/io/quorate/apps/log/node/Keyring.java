package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.secrets.GenerationSecret;
import io.quorate.apps.log.secrets.ReaderSecret;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.LogV3Proto.StoredWrap;
import io.quorate.node.config.ReaderKeySource;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/** The reader key of a node, and the secrets that it has unwrapped. Thread-safe. */
final class Keyring {

    static final String HOW_TO_GET_THE_KEY =
            "restore it from a backup, or copy it from another node of the member with quorate key export and import; if it is lost, run quorate log key --replace";

    private static final int MAX_SECRETS = 4_096;

    private final Optional<ReaderKeySource> source;
    private final SecureRandom random = new SecureRandom();
    private volatile Optional<ReaderSecret> loaded = Optional.empty();

    /** The eldest is dropped first. */
    private final SequencedMap<String, GenerationSecret> secrets = new LinkedHashMap<>();

    Keyring(Optional<ReaderKeySource> source) {
        this.source = source;
    }

    SecureRandom random() {
        return random;
    }

    /** The node's key. Its file is read again unless it is the wanted one, because the operator may have replaced it. */
    Optional<ReaderSecret> key(Optional<ByteString> wanted) throws RpcException {
        Optional<ReaderSecret> known = loaded;
        if (known.isPresent() && known.map(ReaderSecret::publicKey).equals(wanted)) {
            return known;
        }
        return load(ReaderKeySource::find);
    }

    /** The node's key, which is created if there is none. */
    synchronized ReaderSecret createdKey() throws RpcException {
        return load(stored -> Optional.of(stored.findOrCreate()))
                .orElseThrow(() -> noKey("a stopped node has no reader key: start it"));
    }

    private Optional<ReaderSecret> load(Function<ReaderKeySource, Optional<KeyEntry>> reader) throws RpcException {
        try {
            Optional<ReaderSecret> read = source.flatMap(reader).map(key -> new ReaderSecret(key.seed()));
            loaded = read;
            return read;
        } catch (KeystoreException e) {
            // Its message has a path, which callers do not get.
            throw noKey(
                    "this node cannot read or create the file reader.json of its keystore: check it with quorate key list, or create it with quorate key generate --purpose reader");
        }
    }

    /** The node's key, if it is the one that a member has published. */
    ReaderSecret publishedKey(StateReader state, String member) throws RpcException {
        Optional<ByteString> published = PrivacyTables.publishedKey(state, member);
        return key(published)
                .filter(own -> published.equals(Optional.of(own.publicKey())))
                .orElseThrow(() -> noKey(
                        "this node lacks the reader key that " + member + " has published: " + HOW_TO_GET_THE_KEY));
    }

    private static RpcException noKey(String message) {
        return RpcError.of(ErrorCode.NO_INSTANCE_KEY, message)
                .with("code", LogReason.NO_READER_KEY.name())
                .asException();
    }

    /** The secret of a generation, if a wrap for a member gives it to this node. */
    Optional<GenerationSecret> secret(StateReader state, String log, long generation, String member)
            throws RpcException {
        ByteString check = PrivacyTables.generation(state, log, generation).getCheck();
        // Any owner can copy the check of another log, so it names no secret by itself.
        String name = log + "/" + generation + "/" + HexFormat.of().formatHex(check.toByteArray());
        Optional<GenerationSecret> known = cached(name);
        List<StoredWrap> wraps = known.isPresent() ? List.of() : PrivacyTables.wraps(state, log, generation, member);
        if (wraps.isEmpty()) {
            return known;
        }
        Optional<GenerationSecret> found = key(PrivacyTables.publishedKey(state, member))
                .flatMap(own -> wraps.stream()
                        .filter(wrap -> wrap.getKeyHash().equals(own.keyHash()))
                        .flatMap(wrap -> own.unwrap(log, generation, member, wrap.getSealed()).stream())
                        .filter(secret -> secret.check().equals(check))
                        .findFirst());
        found.ifPresent(secret -> remember(name, secret));
        return found;
    }

    private synchronized Optional<GenerationSecret> cached(String name) {
        return Optional.ofNullable(secrets.get(name));
    }

    private synchronized void remember(String name, GenerationSecret secret) {
        secrets.put(name, secret);
        if (secrets.size() > MAX_SECRETS) {
            secrets.pollFirstEntry();
        }
    }
}
