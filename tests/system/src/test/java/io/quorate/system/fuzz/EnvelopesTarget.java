package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.require;
import static io.quorate.system.fuzz.SampleBatches.KEY;
import static io.quorate.system.fuzz.SampleBatches.PRIVATE;
import static io.quorate.system.fuzz.SampleBatches.SECRET;

import com.google.protobuf.ByteString;
import io.quorate.apps.log.client.EntryCipher;
import io.quorate.modules.log.Envelope;
import io.quorate.modules.proto.LogV3Proto.Content;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What the writers and the owner of a private log can make a reader's node decrypt. Each input is an envelope, the plain text of a
 * correct envelope, and a wrapped secret.
 */
final class EnvelopesTarget implements FuzzTarget {
    private final Content content = Content.newBuilder()
            .setData(ByteString.copyFromUtf8("text"))
            .setEntryKey(ByteString.copyFromUtf8("k"))
            .addAllHeaders(SampleBatches.entry(2).getHeadersList())
            .build();

    private int sealings;

    @Override
    public List<byte[]> seeds() {
        return List.of(
                content.toByteArray(),
                sealed(content.toByteArray()).toByteArray(),
                SECRET.wrap("alice", KEY.publicKey()).getSealed().toByteArray());
    }

    /** Java refuses to encrypt under one key twice in a row. */
    private ByteString sealed(byte[] plain) {
        sealings++;
        byte[] salt = SampleBatches.salt(sealings);
        return cipher(salt).seal(1, salt, new byte[0], plain);
    }

    private static EntryCipher cipher(byte[] salt) {
        return new EntryCipher(PRIVATE, "alice", SECRET.opening("alice", salt));
    }

    private static Optional<Content> open(Envelope envelope) {
        return cipher(envelope.salt()).open(envelope);
    }

    @Override
    public boolean accepts(byte[] input) {
        ByteString bytes = ByteString.copyFrom(input);
        Optional<Content> forged =
                Envelope.of(bytes, "").or(() -> Envelope.of(bytes, "id")).flatMap(EnvelopesTarget::open);
        require(forged.stream().allMatch(content::equals), "an altered envelope does not open");

        Optional<Content> written = Envelope.of(sealed(input), "").flatMap(EnvelopesTarget::open);
        require(
                written.stream().allMatch(read -> Arrays.equals(read.toByteArray(), input)),
                "a content has one encoding");

        Optional<ByteString> check = KEY.unwrap(PRIVATE, 1, "alice", bytes).map(secret -> secret.check());
        require(check.stream().allMatch(SECRET.check()::equals), "an altered wrap does not open");
        return forged.isPresent() || written.isPresent() || check.isPresent();
    }
}
