package io.quorate.system.fuzz;

import com.google.protobuf.ByteString;
import io.quorate.apps.log.secrets.GenerationSecret;
import io.quorate.apps.log.secrets.ReaderSecret;
import io.quorate.chain.module.Operation;
import io.quorate.modules.log.Envelope;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.LogProto.Header;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Reader;
import io.quorate.modules.proto.LogV3Proto.SharePrivate;
import io.quorate.modules.proto.LogV3Proto.Wrap;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Calls of version 3 of the log. They have no random bytes, because a corpus must meet the same state in every process. */
public final class SampleBatches {
    public static final String PRIVATE = "alice/+p";
    public static final ReaderSecret KEY = new ReaderSecret(new byte[32]);
    public static final GenerationSecret SECRET = new GenerationSecret(PRIVATE, 1, new byte[32]);

    private SampleBatches() {}

    /** The even ones have a key and a header. */
    static NewEntry.Builder entry(int number) {
        NewEntry.Builder entry = NewEntry.newBuilder().setData(ByteString.copyFromUtf8("entry " + number));
        return number % 2 == 0
                ? entry.setEntryKey(ByteString.copyFromUtf8("k"))
                        .addHeaders(Header.newBuilder().setName("h").setValue(ByteString.fromHex("00ff")))
                : entry;
    }

    public static Batch.Builder batch(String log, int first, int last) {
        Batch.Builder batch = Batch.newBuilder().setLog(log);
        for (int number = first; number <= last; number++) {
            batch.addEntries(entry(number));
        }
        return batch;
    }

    public static byte[] salt(int number) {
        return Arrays.copyOf(new byte[] {(byte) number}, Envelope.SALT_BYTES);
    }

    /** The first of them has an id. */
    public static Batch sealed(int first, int last) {
        Batch.Builder batch = Batch.newBuilder().setLog(PRIVATE).setGeneration(1);
        for (int number = first; number <= last; number++) {
            NewEntry plain =
                    entry(number).setId(number == first ? "id" + first : "").build();
            batch.addEntries(SECRET.seal("alice", KEY, plain, salt(number)));
        }
        return batch.build();
    }

    /** The chain cannot check what is wrapped. */
    static Wrap wrap(String member, long generation) {
        return Wrap.newBuilder()
                .setGeneration(generation)
                .setReader(Reader.newBuilder().setMember(member).setKeyHash(PrivacyTables.hashOf(KEY.publicKey())))
                .setSealed(ByteString.copyFrom(new byte[1_168]))
                .build();
    }

    public static Operation share(long generation, String... writers) {
        SharePrivate.Builder share = SharePrivate.newBuilder()
                .setTerms(LogCalls.terms(PRIVATE, List.of(writers), Duration.ofMillis(1), false))
                .setGeneration(generation)
                .setCheck(SECRET.check())
                .addWraps(wrap("alice", generation));
        List.of(writers).forEach(writer -> share.addWraps(wrap(writer, generation)));
        return PrivacyCalls.share(share.build());
    }
}
