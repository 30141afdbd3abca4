package io.quorate.apps.log.secrets;

import com.google.protobuf.ByteString;
import io.quorate.apps.log.client.EntryCipher;
import io.quorate.apps.log.client.ReadEntry.Disclosure;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.encryption.Hkdf;
import io.quorate.crypto.encryption.HpkeRecipient;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.log.Envelope;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.LogV3Proto.Content;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Reader;
import io.quorate.modules.proto.LogV3Proto.Wrap;
import io.quorate.protocol.types.Receipt;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Optional;

/** The secret that the readers of one generation of a private log share. Thread-safe. */
public final class GenerationSecret {

    private static final int SECRET_BYTES = 32;
    private static final byte[] CHECK = Encoding.utf8("quorate.log.check.v1");
    private static final byte[] OPENING = Encoding.utf8("quorate.log.opening.v1");
    private static final byte[] KEY_TAG = Encoding.utf8("quorate.log.key.v1");
    private static final byte[] WRAP = Encoding.utf8("quorate.log.wrap.v1");

    private final String log;
    private final long generation;
    private final byte[] secret;

    public GenerationSecret(String log, long generation, byte[] secret) {
        this.log = log;
        this.generation = generation;
        this.secret = secret.clone();
    }

    public static GenerationSecret generate(String log, long generation, SecureRandom random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return new GenerationSecret(log, generation, secret);
    }

    public long generation() {
        return generation;
    }

    /** The public value by which readers know that they all have the same secret. */
    public ByteString check() {
        return ByteString.copyFrom(Hkdf.expand(secret, Hash.SIZE, CHECK));
    }

    /**
     * Encrypts the secret for a reader.
     *
     * @throws IllegalArgumentException if its key is invalid
     */
    public Wrap wrap(String reader, ByteString key) {
        return Wrap.newBuilder()
                .setGeneration(generation)
                .setReader(Reader.newBuilder().setMember(reader).setKeyHash(PrivacyTables.hashOf(key)))
                .setSealed(ByteString.copyFrom(
                        HpkeRecipient.seal(key.toByteArray(), wrapInfo(log, generation, reader), secret)))
                .build();
    }

    static byte[] wrapInfo(String log, long generation, String reader) {
        byte[] names = EntryCipher.author(log, reader);
        return ByteBuffer.allocate(WRAP.length + Integer.BYTES + names.length)
                .put(WRAP)
                .putInt(Math.toIntExact(generation))
                .put(names)
                .array();
    }

    /** What the entries of this generation have in place of a key; empty for none. */
    public ByteString tagOf(ByteString key) {
        return key.isEmpty()
                ? key
                : ByteString.copyFrom(Hkdf.expand(
                        secret,
                        Envelope.KEY_TAG_BYTES,
                        KEY_TAG,
                        Sha256.hash(key.toByteArray()).toBytes()));
    }

    /**
     * Encrypts the data, key and headers of an entry.
     *
     * @param writer the reader key of the member that appends it
     * @param salt {@value Envelope#SALT_BYTES} random bytes, which are never used again
     */
    public NewEntry seal(String member, ReaderSecret writer, NewEntry plain, byte[] salt) {
        byte[] content = Content.newBuilder()
                .setData(plain.getData())
                .setEntryKey(plain.getEntryKey())
                .addAllHeaders(plain.getHeadersList())
                .build()
                .toByteArray();
        byte[] digest = plain.getId().isEmpty() ? new byte[0] : writer.digest(log, plain.getId(), content);
        return NewEntry.newBuilder()
                .setId(plain.getId())
                .setGap(plain.getGap())
                .setEntryKey(tagOf(plain.getEntryKey()))
                .setData(new EntryCipher(log, member, opening(member, salt)).seal(generation, salt, digest, content))
                .build();
    }

    /**
     * Decrypts an entry; empty if its writer has not followed the rules.
     *
     * @param tag what the entry has in place of its key
     */
    public Optional<Disclosure> open(String member, Envelope envelope, ByteString tag) {
        byte[] opening = opening(member, envelope.salt());
        return new EntryCipher(log, member, opening)
                .open(envelope)
                // Otherwise a read by key would miss an entry that shows the key.
                .filter(content -> tagOf(content.getEntryKey()).equals(tag))
                .map(content -> new Disclosure(opening, content));
    }

    /** The key of one entry. */
    public byte[] opening(String member, byte[] salt) {
        return Hkdf.expand(secret, Receipt.OPENING_BYTES, OPENING, salt, EntryCipher.author(log, member));
    }
}
