package io.quorate.modules.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.proto.LogV3Proto.Append;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.Call;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Reader;
import io.quorate.modules.proto.LogV3Proto.SharePrivate;
import io.quorate.modules.proto.LogV3Proto.Wrap;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** private-logs.md, Calls. The chain never decrypts, so keys, wraps and envelopes only have the right lengths here. */
class PrivacyTest extends Version3Chain {
    private static final String SECRET = "anna/+orders";

    private static ByteString filled(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return ByteString.copyFrom(bytes);
    }

    private static ByteString key(int number) {
        return filled(PrivacyCalls.KEY_BYTES, number);
    }

    private static Wrap wrap(long generation, String member, int key) {
        return Wrap.newBuilder()
                .setGeneration(generation)
                .setReader(Reader.newBuilder().setMember(member).setKeyHash(PrivacyTables.hashOf(key(key))))
                .setSealed(filled(PrivacyCalls.WRAP_BYTES, 0))
                .build();
    }

    private static Operation share(String log, long generation, List<String> writers, String... readers) {
        return PrivacyCalls.share(SharePrivate.newBuilder()
                .setTerms(LogCalls.terms(log, writers, Duration.ofSeconds(1), false))
                .setGeneration(generation)
                .setCheck(filled(readers.length == 0 ? 0 : 32, 1))
                .addAllWraps(Stream.of(readers)
                        .map(reader -> wrap(generation, reader, 1))
                        .toList())
                .build());
    }

    private static Operation sealed(String log, long generation, int salt, int digest) {
        byte[] head = Envelope.headOf(
                generation,
                filled(16, salt).toByteArray(),
                new byte[32],
                filled(16, digest).toByteArray());
        return BatchCalls.append(
                Batch.newBuilder().setLog(log).setGeneration(generation).build(),
                NewEntry.newBuilder()
                        .setId("i")
                        .setData(ByteString.copyFrom(head).concat(filled(20, salt)))
                        .build());
    }

    @BeforeEach
    void annaSharesALogWithBen() {
        succeed(ANNA, PrivacyCalls.publishKey(key(1), false));
        succeed(BEN, PrivacyCalls.publishKey(key(1), false));
        succeed(ANNA, share(SECRET, 1, List.of("ben"), "anna", "ben"));
    }

    @Test
    void aRepetitionIsKnownByItsDigestInAnyGenerationAndAfterItsDeletion() {
        assertThat(succeed(BEN, sealed(SECRET, 1, 1, 7)).getAppended()).isOne();
        assertThat(succeed(ANNA, share(SECRET, 2, List.of("ben"), "anna", "ben"))
                        .getShared())
                .isEqualTo(2);
        assertThat(succeed(BEN, sealed(SECRET, 2, 2, 7)).getRepeated()).isOne();
        assertThat(succeed(BEN, sealed(SECRET, 2, 1, 8)).getConflict()).isOne();

        assertThat(succeed(ANNA, LogCalls.trim(SECRET, 2)).getTrimmed().getCount())
                .isOne();

        assertThat(succeed(BEN, sealed(SECRET, 2, 3, 7)).getRepeated()).isOne();
        assertThat(succeed(BEN, sealed(SECRET, 2, 3, 8)).getConflict()).isOne();
    }

    @Test
    void anAppendNeedsThePresentGenerationOfAnExistingLog() {
        succeed(ANNA, share(SECRET, 2, List.of(), "anna"));

        fails(ANNA, sealed(SECRET, 1, 1, 1), LogFailuresV3.GENERATION_CHANGED);
        fails(ANNA, sealed(SECRET, 3, 1, 1), LogFailuresV3.GENERATION_CHANGED);
        fails(ANNA, sealed("anna/+other", 1, 1, 1), LogFailuresV3.NO_PRIVATE_LOG);
        fails(BEN, sealed(SECRET, 2, 1, 1), LogFailuresV2.NOT_A_WRITER);
    }

    @Test
    void aNameThatDiffersFromAnotherOnlyByTheMarkIsRefused() {
        succeed(ANNA, batch("anna/plain", List.of(entry("x").build())));

        fails(ANNA, share("anna/+plain", 1, List.of(), "anna"), LogFailuresV3.TWIN);

        for (Operation slip : List.of(batch(entry("x")), LogCalls.share(LOG, List.of(), DAY, false))) {
            Call call = Encoding.decode(
                    LogModuleV3.SCHEMA.call(),
                    Operation.envelope(slip.encode()).getCall().toByteArray());
            assertThatExceptionOfType(RejectedException.class)
                    .isThrownBy(
                            () -> new LogModuleV3().admit(new TableReader(chain.state()), chain.time(), List.of(call)));
        }
    }

    @Test
    void plainTextForAPrivateLogIsMalformedInEveryVersionEvenIfItLooksLikeAnEnvelope() {
        ByteString data = ByteString.copyFrom(Envelope.headOf(1, new byte[16], new byte[32], new byte[0]))
                .concat(filled(16, 0));
        Call call = Call.newBuilder()
                .setAppend(Append.newBuilder().setLog(SECRET).setData(data))
                .build();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new LogModuleV3().check(call))
                .withMessageContaining("only a node");
        for (Operation other : List.of(Operation.of(LogModule.NAME, call), LogCalls.trim(SECRET, 1))) {
            byte[] encoded = Operation.envelope(other.encode()).getCall().toByteArray();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new LogModuleV2().check(Encoding.decode(LogModuleV2.SCHEMA.call(), encoded)));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new LogModule().check(Encoding.decode(LogModule.SCHEMA.call(), encoded)));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> LogCalls.share(SECRET, List.of(), DAY, false));
    }

    @Test
    void termsFollowTheGenerationAndEveryWriterIsAReader() {
        fails(ANNA, share(SECRET, 1, List.of(), "anna"), LogFailuresV3.GENERATION_CHANGED);
        fails(ANNA, share(SECRET, 2, List.of()), LogFailuresV3.GENERATION_CHANGED);
        fails(ANNA, share(SECRET, 2, List.of("ben"), "anna"), LogFailuresV3.NOT_A_READER);
        fails(BEN, share(SECRET, 2, List.of(), "anna", "ben"), LogFailuresV2.NOT_THE_OWNER);
        assertThatIllegalArgumentException().isThrownBy(() -> share(SECRET, 2, List.of(), "ben"));
        assertThat(succeed(ANNA, share(SECRET, 1, List.of("ben"))).getShared()).isOne();
    }

    @Test
    void aReplacedKeyGetsWrapsOnlyFromAReaderAndNoWrapIsLost() {
        fails(BEN, PrivacyCalls.publishKey(key(2), false), LogFailuresV3.READER_KEY_EXISTS);
        succeed(BEN, PrivacyCalls.publishKey(key(2), true));
        Operation grant = PrivacyCalls.grant(SECRET, List.of(wrap(1, "ben", 2)));

        fails(ANNA, PrivacyCalls.grant(SECRET, List.of(wrap(1, "ben", 1))), LogFailuresV3.READER_KEY_CHANGED);
        fails(ANNA, PrivacyCalls.grant(SECRET, List.of(wrap(2, "ben", 2))), LogFailuresV3.GENERATION_CHANGED);
        assertThat(succeed(ANNA, grant).getStored()).isOne();
        assertThat(succeed(ANNA, grant).getStored()).isZero();
        assertThat(PrivacyTables.wraps(new TableReader(chain.state()), SECRET, 1, "ben"))
                .hasSize(2);

        succeed(ANNA, share(SECRET, 2, List.of(), "anna"));
        fails(ANNA, grant, LogFailuresV3.NOT_A_READER);
        fails(BEN, PrivacyCalls.grant(SECRET, List.of(wrap(1, "anna", 1))), LogFailuresV3.NOT_A_READER);
    }

    @Test
    void aRequestLeavesAPublishedKeyAsItIs() {
        assertThat(succeed(ANNA, PrivacyCalls.requestKeys(List.of("ben"))).getStored())
                .isZero();
        fails(ANNA, PrivacyCalls.requestKeys(List.of("nobody")), LogFailuresV2.UNKNOWN_WRITER);

        assertThat(PrivacyTables.publishedKey(new TableReader(chain.state()), "ben"))
                .contains(key(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"anna/+", "anna/++a", "anna/a+", "@+a", "+a", "+anna/a"})
    void theMarkStandsOnceBeforeTheNameOfAnOwnLog(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> LogNames.require(name));
    }
}
