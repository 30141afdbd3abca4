package io.quorate.apps.log.secrets;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.encryption.Hkdf;
import io.quorate.crypto.encryption.HpkeRecipient;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.log.Envelope;
import io.quorate.modules.log.PrivacyTables;
import java.util.Optional;

/** What a member derives from the seed of its reader key. Thread-safe. */
public final class ReaderSecret {

    private static final byte[] READER = Encoding.utf8("quorate.log.reader.v1");
    private static final byte[] DIGEST = Encoding.utf8("quorate.log.digest.v1");

    private final byte[] seed;
    private final HpkeRecipient recipient;
    private final ByteString publicKey;
    private final ByteString keyHash;

    public ReaderSecret(byte[] seed) {
        this.seed = seed.clone();
        this.recipient = new HpkeRecipient(Hkdf.expand(seed, HpkeRecipient.SEED_BYTES, READER));
        this.publicKey = ByteString.copyFrom(recipient.publicKey());
        this.keyHash = PrivacyTables.hashOf(publicKey);
    }

    public ByteString publicKey() {
        return publicKey;
    }

    public ByteString keyHash() {
        return keyHash;
    }

    /** The secret in a wrap for this key. The caller must compare its check. */
    public Optional<GenerationSecret> unwrap(String log, long generation, String member, ByteString sealed) {
        return recipient
                .open(GenerationSecret.wrapInfo(log, generation, member), sealed.toByteArray())
                .map(secret -> new GenerationSecret(log, generation, secret));
    }

    /** The same for each repetition of an append, in any generation. */
    byte[] digest(String log, String id, byte[] content) {
        byte[] name = Sha256.hash(Encoding.utf8(log + "/" + id)).toBytes();
        return Hkdf.expand(
                seed, Envelope.DIGEST_BYTES, DIGEST, name, Sha256.hash(content).toBytes());
    }
}
