package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.SampleBatches.KEY;
import static io.quorate.system.fuzz.SampleBatches.PRIVATE;
import static io.quorate.system.fuzz.SampleBatches.batch;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.log.ProducerNames;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.modules.proto.LogV3Proto.Settings;
import io.quorate.protocol.types.Genesis;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Like {@link ExecutionTarget}, on a chain with version 3 of the log: batches, producers and private logs, of two members. */
final class LogCallsTarget implements FuzzTarget {
    private static final PublicKey ALICE =
            FuzzMembers.operator(DevelopmentKeys.ALICE).publicKey();
    private static final PublicKey BOB =
            FuzzMembers.operator(DevelopmentKeys.BOB).publicKey();
    private static final ByteString SESSION = ByteString.copyFrom(new byte[ProducerNames.SESSION_BYTES]);
    private static final String OWN = "alice/l";

    private final FuzzChain fuzzed = withLogs();

    /** The own log has several groups of entries, of which the first are trimmed. */
    static FuzzChain withLogs() {
        Settings.Builder logs = LogModuleV3.SCHEMA.settings().toBuilder();
        logs.addSharedBuilder().setName("@shared").addMembers("alice").addMembers("bob");
        Genesis first = FuzzMembers.genesis();
        FuzzChain chain = new FuzzChain(first.withModules(first.modules().stream()
                .map(module -> module.name().equals(LogModule.NAME) ? LogModuleV3.SCHEMA.spec(logs.build()) : module)
                .toList()));
        chain.setUp(
                1,
                chain.transaction(
                        ALICE,
                        encoded(
                                LogCalls.share(OWN, List.of("bob"), Duration.ofMillis(1), false),
                                BatchCalls.batch(batch(OWN, 1, 150).build()),
                                BatchCalls.openProducer(OWN, "p", SESSION),
                                numbered("p", SESSION, 0),
                                withId("first"),
                                PrivacyCalls.publishKey(KEY.publicKey(), false),
                                SampleBatches.share(1),
                                BatchCalls.batch(SampleBatches.sealed(1, 3)))));
        chain.setUp(
                2,
                chain.transaction(BOB, encoded(PrivacyCalls.publishKey(KEY.publicKey(), false))),
                chain.transaction(ALICE, encoded(LogCalls.trim(OWN, 5))));
        return chain;
    }

    private static List<byte[]> encoded(Operation... operations) {
        return Stream.of(operations).map(Operation::encode).toList();
    }

    private static Operation numbered(String producer, ByteString session, long previous) {
        return BatchCalls.batch(batch(OWN, 1, 2)
                .setNumbering(Numbering.newBuilder()
                        .setProducer(producer)
                        .setSession(session)
                        .setPrevious(previous)
                        .setLast(previous + 2))
                .build());
    }

    private static Operation withId(String id) {
        return BatchCalls.batch(
                batch(OWN, 1, 1).addEntries(SampleBatches.entry(2).setId(id)).build());
    }

    @Override
    public List<byte[]> seeds() {
        String temporary = ProducerNames.temporary(FuzzMembers.genesis().time().millis(), new byte[12]);
        return encoded(
                BatchCalls.batch(batch("@shared", 1, 3).setIfIndex(1).build()),
                BatchCalls.batch(batch(OWN, 1, 1).setIfRevision(1).build()),
                withId("first"),
                withId("second"),
                numbered("p", SESSION, 0),
                numbered("p", SESSION, 2),
                numbered(temporary, ByteString.EMPTY, 0),
                BatchCalls.openProducer(OWN, "p", SESSION),
                BatchCalls.batch(SampleBatches.sealed(1, 2)),
                BatchCalls.batch(SampleBatches.sealed(4, 5)),
                SampleBatches.share(2, "bob"),
                PrivacyCalls.grant(PRIVATE, List.of(SampleBatches.wrap("alice", 1))),
                PrivacyCalls.requestKeys(List.of("bob")),
                PrivacyCalls.publishKey(KEY.publicKey(), true),
                LogCalls.share(OWN, List.of(), Duration.ofMillis(1), true),
                LogCalls.trim(OWN, 154),
                LogCalls.trim(PRIVATE, 4));
    }

    @Override
    public boolean accepts(byte[] input) {
        return fuzzed.accepts(input, input, ALICE, BOB);
    }
}
