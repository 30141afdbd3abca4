package io.quorate.modules.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.quorate.chain.Chain;
import io.quorate.chain.MemberChain;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.LogProto.Call;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Query;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.Settings;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Trimmed;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** log.md. Anna and Ben share two logs, of which one has a retention time. Cleo shares none. */
class LogModuleTest {
    private static final PublicKey ANNA = MemberChain.operator("anna");
    private static final PublicKey BEN = MemberChain.operator("ben");
    private static final PublicKey CLEO = MemberChain.operator("cleo");
    private static final Settings SETTINGS = LogModule.SCHEMA.settings().toBuilder()
            .addShared(shared("@kept", "anna", "ben"))
            .addShared(shared("@brief", "anna", "ben").setRetentionMillis(10_000))
            .build();

    private MemberChain chain = chain(SETTINGS);

    @Test
    void anEntryNamesItsWriterAndBlockAndLinksToTheOneBefore() {
        assertThat(succeed(ANNA, append("@kept", "a")).getAppended()).isOne();
        assertThat(succeed(BEN, append("@kept", "")).getAppended()).isEqualTo(2);

        List<Entry> entries = entries("@kept");
        assertThat(entries.get(0).getPreviousHash()).isEqualTo(hash("quorate.log.name.v1", Encoding.utf8("@kept")));
        assertThat(entries.get(1))
                .isEqualTo(Entry.newBuilder()
                        .setIndex(2)
                        .setPreviousHash(
                                hash("quorate.log.entry.v1", entries.get(0).toByteArray()))
                        .setMember("ben")
                        .setKey(ByteString.copyFrom(BEN.toBytes()))
                        .setHeight(chain.height().number())
                        .setTime(chain.time().millis())
                        .build());
    }

    @Test
    void onlyTheOwnerOrAListedMemberAppends() {
        fails(BEN, append("anna/own", "x"), LogFailures.FOREIGN_LOG);
        fails(CLEO, append("@kept", "x"), LogFailures.NOT_LISTED);
        fails(ANNA, append("@other", "x"), LogFailures.NOT_SHARED);
    }

    @Test
    void anInstanceAppendsOnlyUnderItsPrefixesAndTrimsNoOwnLog() {
        PublicKey service = instance("app-", "@kept");

        succeed(service, append("anna/app-1", "x"));
        succeed(service, append("@kept", "x"));
        fails(service, append("anna/kept", "x"), LogFailures.FOREIGN_LOG);
        fails(service, append("@brief", "x"), LogFailures.FOREIGN_LOG);
        fails(service, LogCalls.trim("@brief", 2), LogFailures.FOREIGN_LOG);
        fails(service, LogCalls.trim("anna/app-1", 2), LogFailures.NOT_AN_OPERATOR);
    }

    @Test
    void anIdBelongsToOneMemberAndLogUntilItsEntryIsTrimmed() {
        succeed(ANNA, withId("@kept", "x", "id"));

        assertThat(succeed(instance("@"), withId("@kept", "x", "id")).getRepeated())
                .isOne();
        assertThat(succeed(ANNA, withId("@kept", "y", "id")).getConflict()).isOne();
        assertThat(succeed(BEN, withId("@kept", "x", "id")).getAppended()).isEqualTo(2);
        assertThat(succeed(ANNA, withId("anna/own", "x", "id")).getAppended()).isOne();
        succeed(ANNA, LogCalls.trim("anna/own", 2));
        assertThat(succeed(ANNA, withId("anna/own", "x", "id")).getAppended()).isEqualTo(2);
    }

    @Test
    void theWinnerOfAConditionLearnsItAgainEvenAfterTheLogIsClosed() {
        Operation claim = LogCalls.append("@kept", Bytes.ofText("mine"), Optional.of("term-1"), Optional.of(1L));
        assertThat(succeed(ANNA, claim).getAppended()).isOne();
        assertThat(succeed(BEN, claim).getUnmet()).isEqualTo(2);

        change(Settings.newBuilder().setMaxBytes(0).build());

        assertThat(succeed(ANNA, claim).getRepeated()).isOne();
        fails(BEN, claim, LogFailures.NOT_SHARED);
        assertThat(entries("@kept")).hasSize(1);
        change(SETTINGS);
        assertThat(succeed(BEN, append("@kept", "x")).getAppended()).isEqualTo(2);
    }

    @Test
    void aRepetitionAConflictAndAnUnmetConditionDoNotFailTheirTransaction() {
        Operation unmet = LogCalls.append("anna/none", Bytes.ofText("x"), Optional.empty(), Optional.of(2L));

        Result last = succeed(
                ANNA,
                withId("@kept", "x", "id"),
                withId("@kept", "x", "id"),
                withId("@kept", "y", "id"),
                unmet,
                append("@kept", "z"));

        assertThat(last.getAppended()).isEqualTo(2);
        fails(ANNA, LogCalls.trim("anna/none", 1), LogFailures.NEVER_APPENDED);
    }

    @Test
    void aSharedLogLosesOnlyEntriesThatAreOlderThanItsRetentionTime() {
        succeed(ANNA, append("@kept", "x"), withId("@brief", "x", "id"));
        BlockTime appended = chain.time();
        succeed(BEN, append("@brief", "y"));
        Operation trim = LogCalls.trim("@brief", Long.MAX_VALUE);

        chain.nextAt(appended.plus(Duration.ofMillis(10_000)));
        assertThat(succeed(BEN, trim).getTrimmed().getCount()).isZero();
        chain.nextAt(appended.plus(Duration.ofMillis(10_001)));
        assertThat(succeed(BEN, trim).getTrimmed())
                .isEqualTo(Trimmed.newBuilder().setCount(1).setOldest(2).build());

        assertThat(usage("anna").getEntries()).isOne();
        assertThat(usage("ben").getEntries()).isOne();
        fails(CLEO, trim, LogFailures.NOT_LISTED);
        fails(ANNA, LogCalls.trim("@kept", 2), LogFailures.NO_RETENTION);
    }

    @Test
    void aFloodExhaustsOnlyTheQuotaOfItsMember() {
        chain = chain(SETTINGS.toBuilder().setMaxBytes(1_000).setMaxLogs(1).build());
        String data = "x".repeat(600);
        succeed(ANNA, append("anna/own", data));

        fails(ANNA, append("@kept", data), LogFailures.STATE_QUOTA_EXCEEDED);
        succeed(BEN, append("@kept", data));
        succeed(ANNA, LogCalls.trim("anna/own", 2), append("@kept", data));
        fails(ANNA, append("anna/second", ""), LogFailures.TOO_MANY_LOGS);
    }

    @ParameterizedTest
    @CsvSource({"0, 600", "3750, 600", "61440, 40"})
    @Tag("full")
    void theLargestTrimFitsIntoATransactionAndReleasesEverything(int bytes, int count) {
        String log = "anna/" + "n".repeat(64);
        chain.compareHistories(bytes);
        int each = bytes > 4_000 ? 1 : 10;
        for (int done = 0; done < count; done += each) {
            succeed(
                    ANNA,
                    IntStream.range(done, done + each)
                            .mapToObj(at -> withId(log, "x".repeat(bytes), "i".repeat(45) + Table.sortable(at)))
                            .toArray(Operation[]::new));
        }

        assertThat(succeed(ANNA, LogCalls.trim(log, count + 1)).getTrimmed().getMore())
                .isTrue();
        assertThat(succeed(ANNA, LogCalls.trim(log, count + 1)).getTrimmed().getMore())
                .isFalse();

        assertThat(usage("anna")).isEqualTo(Usage.newBuilder().setLogs(1).build());
        assertThat(chain.entries().keySet())
                .filteredOn(key -> TableKeys.isOf("log", key))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "own", "@", "anna/", "anna/@kept", "@anna/kept", "anna/a/b", "anna/a b", "@@a"})
    void aMalformedNameIsRefused(String log) {
        assertThatIllegalArgumentException().isThrownBy(() -> append(log, "x"));
        assertThatIllegalArgumentException().isThrownBy(() -> LogCalls.trim(log, 1));
    }

    @ParameterizedTest
    @CsvSource({"61441, 1, 1", "1, 33, 1", "1, 1, 0", "1, 1, -1"})
    void aMalformedAppendFails(int bytes, int idCharacters, long ifIndex) {
        Call.Builder call = Call.newBuilder();
        call.getAppendBuilder()
                .setLog("@kept")
                .setData(ByteString.copyFrom(new byte[bytes]))
                .setId("\u00e4".repeat(idCharacters))
                .setIfIndex(ifIndex);

        assertThat(chain.apply(ANNA, Operation.of("log", call.build())))
                .isInstanceOfSatisfying(
                        TransactionResult.Failed.class,
                        failed -> assertThat(failed.code()).isEqualTo("MALFORMED_OPERATION"));
    }

    @Test
    void invalidSettingsAreRefused() {
        for (SharedLog.Builder log : List.of(
                shared("anna/own", "ben"),
                shared("@kept", "anna"),
                shared("@a"),
                shared("@a", "b", "b"),
                shared("@a", "b/c"),
                shared("@a", "b").setRetentionMillis(-1))) {
            assertThatIllegalArgumentException()
                    .as(log.toString())
                    .isThrownBy(() -> chain(SETTINGS.toBuilder().addShared(log).build()));
        }
    }

    @Test
    void aQueryAnswersWithAnEntryOrTheBoundsOfItsLog() {
        succeed(ANNA, append("@kept", "x"));

        assertThat(query(1)).isEqualTo(new Chain.Answer.Found(entries("@kept").get(0)));
        assertThat(query(0)).isEqualTo(new Chain.Answer.Found(LogTables.head(new TableReader(chain.state()), "@kept")));
        assertThat(List.of(query(2), query(-1)))
                .allMatch(answer -> answer.toString().contains("has no entry"));
    }

    private Chain.Answer query(long index) {
        return chain.ledger()
                .query(
                        chain.state(),
                        chain.height(),
                        chain.time(),
                        "log",
                        Query.newBuilder()
                                .setLog("@kept")
                                .setIndex(index)
                                .build()
                                .toByteString());
    }

    private static MemberChain chain(Settings settings) {
        return new MemberChain(
                MemberChain.genesis(
                                false,
                                List.of(
                                        MemberChain.founder("anna", 100),
                                        MemberChain.founder("ben", 1),
                                        MemberChain.founder("cleo", 1)))
                        .withModules(List.of(LogModule.SCHEMA.spec(settings))),
                List.of(new LogModule()));
    }

    private static SharedLog.Builder shared(String name, String... members) {
        return SharedLog.newBuilder().setName(name).addAllMembers(List.of(members));
    }

    private void change(Settings settings) {
        chain.approve(
                chain.propose(action -> action.getSetParametersBuilder()
                        .addSettingsBuilder()
                        .setModule("log")
                        .setSettings(settings.toByteString())),
                "anna");
        chain.endEpoch();
    }

    private PublicKey instance(String... prefixes) {
        Signer key = MemberChain.key("service");
        MemberChain.lastResult(chain.apply(
                ANNA,
                KeyPossession.registerInstance("anna/service", key, MemberChain.account("anna"), List.of(prefixes))));
        return key.publicKey();
    }

    private static Operation append(String log, String data) {
        return LogCalls.append(log, Bytes.ofText(data));
    }

    private static Operation withId(String log, String data, String id) {
        return LogCalls.append(log, Bytes.ofText(data), Optional.of(id), Optional.empty());
    }

    private Result succeed(PublicKey sender, Operation... operations) {
        return io.quorate.chain.module.Result.decode(
                LogModule.SCHEMA.result(), MemberChain.lastResult(chain.apply(sender, operations)));
    }

    private void fails(PublicKey sender, Operation operation, FailureReason reason) {
        assertThat(chain.apply(sender, operation))
                .isInstanceOfSatisfying(
                        TransactionResult.Failed.class,
                        failed -> assertThat(chain.ledger().schemas().message(failed))
                                .startsWith(reason.template().split("\\{", 2)[0]));
    }

    private List<Entry> entries(String log) {
        return new LogEntries(new TableReader(chain.state()), log)
                .page(1, 100, 1 << 20).stream().map(HashedEntry::entry).toList();
    }

    private Usage usage(String member) {
        return new TableReader(chain.state()).getOrDefault(LogTables.USAGE, member);
    }

    private static ByteString hash(String tag, byte[] bytes) {
        return ByteString.copyFrom(Sha256.hash(Encoding.utf8(tag), bytes).toBytes());
    }
}
