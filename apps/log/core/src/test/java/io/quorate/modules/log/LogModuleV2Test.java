package io.quorate.modules.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.chain.MemberChain;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV2Proto.Result;
import io.quorate.modules.proto.LogV2Proto.Settings;
import io.quorate.modules.proto.LogV2Proto.Terms;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** log.md, Version 2. A block follows the one before it after a second, unless a test lets more time pass. */
class LogModuleV2Test {
    private static final PublicKey ANNA = MemberChain.operator("anna");
    private static final PublicKey BEN = MemberChain.operator("ben");
    private static final PublicKey CLEO = MemberChain.operator("cleo");
    private static final String LOG = "anna/orders";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration DAY = Duration.ofDays(1);

    private MemberChain chain = chain(settings().build());

    @Test
    void theOwnerNamesTheWritersWithoutAProposal() {
        fails(BEN, append(LOG, "x"), LogFailuresV2.NOT_A_WRITER);

        assertThat(succeed(ANNA, share(MINUTE, false, "ben")).getShared()).isOne();

        assertThat(succeed(BEN, append(LOG, "x")).getAppended()).isOne();
        fails(CLEO, append(LOG, "x"), LogFailuresV2.NOT_A_WRITER);
        fails(CLEO, trim(), LogFailuresV2.NOT_A_WRITER);
        fails(BEN, share(MINUTE, false, "cleo"), LogFailuresV2.NOT_THE_OWNER);
        fails(instance("anna", "orders"), share(MINUTE, false, "cleo"), LogFailuresV2.NOT_THE_OWNER);
        fails(ANNA, share(MINUTE, false, "nobody"), LogFailuresV2.UNKNOWN_WRITER);
        assertThat(List.of(usage("anna").getLogs(), usage("anna").getEntries())).containsExactly(1L, 0L);
        assertThat(List.of(usage("ben").getLogs(), usage("ben").getEntries())).containsExactly(0L, 1L);
    }

    @Test
    void anInstanceNeedsAPrefixThatNamesThePartnersLog() {
        succeed(ANNA, share(MINUTE, false, "ben", "cleo"));

        fails(instance("ben", "anna", "anna/", "orders", "@orders"), append(LOG, "x"), LogFailuresV2.OUTSIDE_PREFIXES);
        succeed(instance("cleo", "@anna/orders"), append(LOG, "x"));
    }

    @Test
    void aWriterThatNamesTheRevisionSpendsItsQuotaOnlyUnderThoseTerms() {
        Operation append = LogCalls.append(LOG, Bytes.ofText("x"), Optional.empty(), Optional.empty(), Optional.of(1L));
        succeed(ANNA, share(MINUTE, false, "ben"));
        assertThat(succeed(ANNA, share(MINUTE, false, "ben")).getShared()).isOne();
        succeed(BEN, append);

        succeed(ANNA, share(LogCalls.MAX_RETENTION, false, "ben"));

        fails(BEN, append, LogFailuresV2.TERMS_CHANGED);
    }

    @Test
    void anEntryKeepsTheRetentionTimeOfItsAppend() {
        succeed(ANNA, share(MINUTE, false, "ben"));
        succeed(BEN, append(LOG, "brief"));
        BlockTime first = chain.time();
        succeed(ANNA, share(DAY, false, "ben"));
        succeed(BEN, append(LOG, "long"));
        BlockTime second = chain.time();
        succeed(ANNA, share(Duration.ofMillis(1), false, "ben"));
        succeed(BEN, append(LOG, "waits for the one before"));

        assertThat(terms().getKeptUntil()).isEqualTo(second.plus(DAY).millis());
        assertThat(trimmedAt(first.plus(MINUTE), ANNA)).isZero();
        assertThat(trimmedAt(first.plus(MINUTE.plusMillis(1)), BEN)).isOne();
        assertThat(trimmedAt(second.plus(DAY), ANNA)).isZero();
        assertThat(trimmedAt(second.plus(DAY.plusMillis(1)), BEN)).isEqualTo(2);
    }

    @Test
    void theOwnerCannotKeepAWritersQuotaOccupied() {
        succeed(ANNA, append(LOG, "from before the terms"));
        succeed(ANNA, share(MINUTE, false, "ben"));
        succeed(BEN, append(LOG, "x"));
        succeed(ANNA, share(MINUTE, false));
        succeed(ANNA, append(LOG, "after the removal"));

        fails(BEN, append(LOG, "y"), LogFailuresV2.NOT_A_WRITER);
        assertThat(trimmedAt(chain.time().plus(DAY), BEN)).isEqualTo(2);

        assertThat(usage("ben").getBytes()).isZero();
        succeed(ANNA, share(DAY, false));
        fails(BEN, trim(), LogFailuresV2.NOT_A_WRITER);
    }

    @Test
    void theRowOfTheTermsIsBounded() {
        for (int period = 0; period < ShareRules.MAX_PERIODS; period++) {
            succeed(ANNA, share(DAY.plusMillis(period), false), append(LOG, "x"));
        }
        fails(ANNA, share(MINUTE, false), LogFailuresV2.TOO_MANY_PERIODS);

        trimmedAt(chain.time().plus(DAY.multipliedBy(2)), ANNA);
        succeed(ANNA, share(MINUTE, false));
        assertThat(terms().getPeriodsList()).hasSize(1);
    }

    @Test
    void theChainDeletesExpiredEntriesOnlyOfLogsThatAskForIt() {
        chain = chain(settings()
                .addShared(shared("@expires"))
                .addShared(shared("@stays"))
                .addExpiring("@expires")
                .build());
        succeed(ANNA, share(MINUTE, true, "ben"), LogCalls.share("anna/stays", List.of("ben"), MINUTE, false));
        List<String> logs = List.of(LOG, "@expires", "anna/stays", "@stays");

        for (long round = 1; round <= 2; round++) {
            succeed(BEN, logs.stream().map(log -> append(log, "x")).toArray(Operation[]::new));
            BlockTime deadline = chain.time().plus(MINUTE);
            chain.block(deadline, List.of());
            assertThat(logs.stream().map(this::count)).containsExactly(1L, 1L, round, round);
            chain.block();
            assertThat(logs.stream().map(this::count)).containsExactly(0L, 0L, round, round);
        }
        assertThat(usage("ben").getEntries()).isEqualTo(4);
    }

    @Test
    void expiryWaitsForTheAgreedStateOfAnAttestedLog() {
        SharedLog.Builder attested = shared("@m").clearMembers().addMembers("anna");
        attested.getAttestationBuilder();
        chain = chain(settings().addShared(attested).addExpiring("@m").build());
        succeed(ANNA, append("@m", "x"), append("@m", "y"));

        chain.block(chain.time().plus(DAY), List.of());
        assertThat(count("@m")).isEqualTo(2);

        succeed(ANNA, LogCalls.attest("@m", 1, Hash.ZERO, 0, true));
        chain.block();
        assertThat(count("@m")).isOne();
    }

    @Test
    void aMemberWithManyExpiredEntriesDoesNotDelayTheOthers() {
        chain = chain(settings().addShared(shared("@s")).addExpiring("@s").build());
        for (String log : List.of("anna/a", "anna/b", "ben/a")) {
            PublicKey owner = log.startsWith("anna") ? ANNA : BEN;
            succeed(owner, LogCalls.share(log, List.of(), MINUTE, true));
            for (int i = 0; i < 3; i++) {
                succeed(owner, Collections.nCopies(200, append(log, "")).toArray(Operation[]::new));
            }
        }
        succeed(ANNA, append("@s", "x"));
        Supplier<List<Long>> counts = () ->
                Stream.of("@s", "anna/a", "anna/b", "ben/a").map(this::count).toList();

        chain.block(chain.time().plus(DAY), List.of());
        assertThat(counts.get()).containsExactly(0L, 101L, 600L, 600L);
        chain.block();
        assertThat(counts.get()).containsExactly(0L, 101L, 600L, 100L);
        chain.block();
        assertThat(counts.get()).containsExactly(0L, 0L, 301L, 0L);
    }

    @Test
    void anIdOutlivesItsEntryForADayAndThenLeavesNothingBehind() {
        succeed(ANNA, share(Duration.ofMillis(1), true, "ben"));
        succeed(BEN, withId(LOG, "x", "id"));
        chain.block();
        assertThat(count(LOG)).isZero();
        assertThat(usage("ben").getBytes()).isZero();

        chain.block(chain.time().plus(DAY.minusSeconds(2)), List.of());
        assertThat(succeed(BEN, withId(LOG, "x", "id")).getRepeated()).isOne();
        assertThat(succeed(BEN, withId(LOG, "y", "id")).getConflict()).isOne();

        chain.block();
        assertThat(rowsOf(LogTables.IDS, LogTables.DIGESTS, LogTables.DELETED, LogTables.EXPIRY))
                .isZero();
        assertThat(succeed(BEN, withId(LOG, "x", "id")).getAppended()).isEqualTo(2);
    }

    /** An upkeep that exceeded its work would be undone in every block, and nothing would ever expire. */
    @ParameterizedTest
    @CsvSource({"0, 1100", "4000, 600", "61440, 40"})
    @Tag("full")
    void theLargestEntriesExpireAndAreForgottenWithinTheWorkOfABlock(int bytes, int count) {
        String log = "anna/" + "n".repeat(64);
        succeed(ANNA, LogCalls.share(log, List.of(), Duration.ofHours(1), true));
        int each = bytes > 4_000 ? 1 : 10;
        for (int done = 0; done < count; done += each) {
            succeed(
                    ANNA,
                    IntStream.range(done, done + each)
                            .mapToObj(at -> withId(log, "x".repeat(bytes), "i".repeat(45) + Table.sortable(at)))
                            .toArray(Operation[]::new));
        }

        for (Duration time : List.of(Duration.ofHours(2), DAY.plusHours(1))) {
            chain.block(chain.time().plus(time), List.of());
            chain.blocksBy("anna", 3);
            assertThat(count(log)).isZero();
        }
        assertThat(rowsOf(LogTables.IDS, LogTables.DIGESTS, LogTables.DELETED)).isZero();
    }

    /** The owner changes its terms at random, and everybody appends and trims. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noEntryIsDeletedEarlyAndEachOneThatExpiresIsDeletedInTime(long seed) {
        Random random = new Random(seed);
        List<Long> deadlines = new ArrayList<>();
        long retention = 5_000;
        boolean expires = false;
        succeed(ANNA, share(Duration.ofMillis(retention), expires, "ben"));
        for (int step = 0; step < 200; step++) {
            boolean expired = expires;
            long oldest = head(LOG).getOldest();
            PublicKey sender = random.nextBoolean() ? ANNA : BEN;
            if (random.nextDouble() < 0.15) {
                retention = random.nextLong(1, 20_000);
                expires = random.nextBoolean();
                succeed(ANNA, share(Duration.ofMillis(retention), expires, "ben"));
            } else if (random.nextDouble() < 0.2) {
                succeed(sender, trim());
                expired = true;
            } else {
                succeed(sender, withId(LOG, "x", "id-" + step));
                deadlines.add(chain.time().millis() + retention);
            }
            while (expired
                    && oldest <= deadlines.size()
                    && deadlines.get((int) oldest - 1) < chain.time().millis()) {
                oldest++;
            }
            assertThat(head(LOG).getOldest()).as("step %d", step).isEqualTo(oldest);
            assertThat(usage("anna").getEntries() + usage("ben").getEntries()).isEqualTo(count(LOG));
        }
    }

    @Test
    void anUpgradeKeepsEntriesIdsAndSettingsAndNothingExpiresAfterIt() {
        chain = chain(LogModule.SCHEMA.spec(
                LogModule.SCHEMA.settings().toBuilder().addShared(shared("@s")).build()));
        succeed(ANNA, withId(LOG, "x", "id"), append("@s", "x"));
        for (Operation later : List.of(
                share(MINUTE, true),
                LogCalls.append(LOG, Bytes.ofText(""), Optional.empty(), Optional.empty(), Optional.of(1L)))) {
            assertThat(((TransactionResult.Failed) chain.apply(ANNA, later)).code())
                    .isEqualTo("MALFORMED_OPERATION");
        }

        var upgrade = chain.propose(action -> action.getScheduleUpgradeBuilder()
                .setName("log-2")
                .setProtocolVersion(1)
                .addModulesBuilder()
                .setName("log")
                .setVersion(2));
        chain.approve(upgrade, "anna");
        MemberChain.lastResult(chain.apply(ANNA, Governance.declareReady(Proposals.id(upgrade))));
        chain.endEpoch();
        chain.block(chain.time().plus(DAY), List.of());

        assertThat(succeed(ANNA, share(MINUTE, false, "ben"), withId(LOG, "x", "id"))
                        .getRepeated())
                .isOne();
        assertThat(succeed(BEN, append(LOG, "y"), append("@s", "y")).getAppended())
                .isEqualTo(2);
        assertThat(List.of(count(LOG), count("@s"))).containsOnly(2L);
        assertThat(usage("anna").getLogs()).isOne();
    }

    @Test
    void malformedTermsAndSettingsAreRefused() {
        for (Runnable call : List.<Runnable>of(
                () -> share(Duration.ZERO, false),
                () -> share(LogCalls.MAX_RETENTION.plusMillis(1), false),
                () -> share(MINUTE, false, "anna"),
                () -> share(MINUTE, false, "ben", "ben"),
                () -> LogCalls.share("@s", List.of(), MINUTE, false),
                () -> chain(settings().addExpiring("@unlisted").build()),
                () -> chain(settings()
                        .addShared(shared("@s").clearRetentionMillis())
                        .addExpiring("@s")
                        .build()))) {
            assertThatIllegalArgumentException().isThrownBy(call::run);
        }
    }

    private static Settings.Builder settings() {
        return LogModuleV2.SCHEMA.settings().toBuilder();
    }

    private static SharedLog.Builder shared(String name) {
        return SharedLog.newBuilder()
                .setName(name)
                .addAllMembers(List.of("anna", "ben"))
                .setRetentionMillis(MINUTE.toMillis());
    }

    private static MemberChain chain(Settings settings) {
        return chain(LogModuleV2.SCHEMA.spec(settings));
    }

    private static MemberChain chain(ModuleSpec module) {
        List<Genesis.Member> founders = List.of(
                MemberChain.founder("anna", 100), MemberChain.founder("ben", 1), MemberChain.founder("cleo", 1));
        return new MemberChain(
                MemberChain.genesis(false, founders).withModules(List.of(module)),
                List.of(new LogModuleV2(), new LogModule()));
    }

    private PublicKey instance(String member, String... prefixes) {
        Signer key = MemberChain.key(member + " service");
        MemberChain.lastResult(chain.apply(
                MemberChain.operator(member),
                KeyPossession.registerInstance(
                        member + "/service", key, MemberChain.account(member), List.of(prefixes))));
        return key.publicKey();
    }

    private static Operation share(Duration retention, boolean expire, String... writers) {
        return LogCalls.share(LOG, List.of(writers), retention, expire);
    }

    private static Operation append(String log, String data) {
        return LogCalls.append(log, Bytes.ofText(data));
    }

    private static Operation withId(String log, String data, String id) {
        return LogCalls.append(log, Bytes.ofText(data), Optional.of(id), Optional.empty());
    }

    private static Operation trim() {
        return LogCalls.trim(LOG, Long.MAX_VALUE);
    }

    private long trimmedAt(BlockTime time, PublicKey sender) {
        chain.nextAt(time);
        return succeed(sender, trim()).getTrimmed().getCount();
    }

    private Result succeed(PublicKey sender, Operation... operations) {
        return io.quorate.chain.module.Result.decode(
                LogModuleV2.SCHEMA.result(), MemberChain.lastResult(chain.apply(sender, operations)));
    }

    private void fails(PublicKey sender, Operation operation, FailureReason reason) {
        assertThat(chain.apply(sender, operation))
                .isInstanceOfSatisfying(
                        TransactionResult.Failed.class,
                        failed -> assertThat(chain.ledger().schemas().message(failed))
                                .startsWith(reason.template().split("\\{", 2)[0]));
    }

    private Log head(String log) {
        return LogTables.head(new TableReader(chain.state()), log);
    }

    private long count(String log) {
        return head(log).getNewest() - head(log).getOldest() + 1;
    }

    private Terms terms() {
        return new TableReader(chain.state()).getOrDefault(LogTables.TERMS, LOG);
    }

    private Usage usage(String member) {
        return new TableReader(chain.state()).getOrDefault(LogTables.USAGE, member);
    }

    private long rowsOf(Table<?>... tables) {
        return chain.entries().keySet().stream()
                .flatMap(key -> TableKeys.path(key).stream())
                .filter(path -> Stream.of(tables).anyMatch(table -> path.startsWith(table + "/")))
                .count();
    }
}
