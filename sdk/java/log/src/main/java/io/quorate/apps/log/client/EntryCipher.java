package io.quorate.apps.log.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.encryption.AesGcm;
import io.quorate.crypto.encryption.Hkdf;
import io.quorate.modules.log.Envelope;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogV3Proto.Content;
import io.quorate.protocol.protobuf.StrictReader;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/** Encrypts and decrypts one entry of a private log, under its <i>opening</i> (private-logs.md, Envelopes). Thread-safe. */
public final class EntryCipher {

    private static final byte[] LABEL = Encoding.utf8("quorate.log.seal.v1");
    private static final int KEY_BYTES = 32;
    private static final StrictReader<Content> CONTENT = StrictReader.of(Content.getDefaultInstance());

    /** Each key encrypts only once. */
    private static final byte[] NONCE = new byte[AesGcm.NONCE_BYTES];

    private final byte[] author;
    private final byte[] key;
    private final byte[] commitment;

    /** @param member the writer of the entry */
    public EntryCipher(String log, String member, byte[] opening) {
        byte[] derived = Hkdf.expand(opening, KEY_BYTES + Envelope.COMMITMENT_BYTES, LABEL);
        this.author = author(log, member);
        this.key = Arrays.copyOf(derived, KEY_BYTES);
        this.commitment = Arrays.copyOfRange(derived, KEY_BYTES, derived.length);
    }

    /** What binds an entry to its log and its writer. */
    public static byte[] author(String log, String member) {
        return Encoding.utf8(log + "/" + member);
    }

    /** Returns the envelope. Never seal two contents under one opening. */
    public ByteString seal(long generation, byte[] salt, byte[] digest, byte[] content) {
        byte[] head = Envelope.headOf(generation, salt, commitment, digest);
        return UnsafeByteOperations.unsafeWrap(joined(head, AesGcm.encrypt(key, NONCE, joined(head, author), content)));
    }

    /** Empty unless the envelope commits to this opening, and holds a content in its canonical encoding. */
    public Optional<Content> open(Envelope envelope) {
        if (!MessageDigest.isEqual(commitment, envelope.commitment())) {
            return Optional.empty();
        }
        try {
            return AesGcm.decrypt(key, NONCE, joined(envelope.head(), author), envelope.ciphertext())
                    .map(CONTENT::read);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Like {@link #open(Envelope)}, for a stored entry of any log. */
    static Optional<Content> open(String log, Entry entry, byte[] opening) {
        return Envelope.of(entry.getData(), entry.getId())
                .filter(_ -> LogNames.isPrivate(log))
                .flatMap(new EntryCipher(log, entry.getMember(), opening)::open);
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
