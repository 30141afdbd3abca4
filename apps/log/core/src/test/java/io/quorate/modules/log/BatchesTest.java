package io.quorate.modules.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.quorate.chain.MemberChain;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Payer;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.modules.proto.LogV3Proto.Placed;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** log.md, Version 3: batches, ids and limits. */
class BatchesTest extends Version3Chain {
    @Test
    void aBatchPassesOverRepeatedEntriesAndEndsAtAConflict() {
        succeed(ANNA, batch(entry("a").setId("a"), entry("b").setId("b".repeat(256))));

        Placed placed = succeed(
                        ANNA,
                        batch(
                                entry("c").setId("c"),
                                entry("a").setId("a"),
                                entry("d"),
                                entry("other").setId("b".repeat(256)),
                                entry("e").setId("e")))
                .getPlaced();

        assertThat(TextFormat.printer()
                        .emittingSingleLine(true)
                        .printToString(placed)
                        .strip())
                .isEqualTo("count: 3 first: 3 repeated { position: 1 index: 1 } conflict: 2");
        assertThat(texts()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void anIdIsRememberedWithItsKeyAndHeadersForADayAfterItsEntryIsDeleted() {
        NewEntry.Builder labelled = entry("a")
                .setId("a")
                .setEntryKey(ByteString.copyFromUtf8("k"))
                .addHeaders(LogProto.Header.newBuilder().setName("h"));
        succeed(ANNA, batch(labelled));

        for (int round = 0; round < 2; round++) {
            assertThat(succeed(ANNA, batch(labelled)).getPlaced().getRepeated(0).getIndex())
                    .isOne();
            assertThat(succeed(ANNA, batch(labelled.clone().clearEntryKey()))
                            .getPlaced()
                            .getConflict())
                    .isOne();
            assertThat(succeed(ANNA, batch(labelled.clone().clearHeaders()))
                            .getPlaced()
                            .getConflict())
                    .isOne();
            succeed(ANNA, LogCalls.trim(LOG, 2));
        }
        pass(DAY.plusMinutes(1));
        assertThat(succeed(ANNA, batch(labelled)).getPlaced().getFirst()).isEqualTo(2);
    }

    @Test
    void aBatchEndsAtTheQuotaAndATrimReturnsIt() {
        chain = chain(settings().setMaxBytes(1_000));
        NewEntry.Builder large = entry("x".repeat(300));

        assertThat(succeed(ANNA, batch(large, large, large, entry("small")))
                        .getPlaced()
                        .getCount())
                .isEqualTo(2);
        fails(ANNA, batch(large), LogFailures.STATE_QUOTA_EXCEEDED);

        succeed(ANNA, LogCalls.trim(LOG, 3));
        assertThat(usage("anna").getBytes()).isZero();
    }

    @Test
    void aBatchEndsAtTheWindowOfAnAttestedLog() {
        LogProto.SharedLog.Builder attested =
                LogProto.SharedLog.newBuilder().setName("@m").addMembers("anna");
        attested.getAttestationBuilder().setWindow(2);
        chain = chain(settings().addShared(attested));
        Operation three = batch("@m", Collections.nCopies(3, entry("x").build()));

        assertThat(succeed(ANNA, three).getPlaced().getCount()).isEqualTo(2);
        fails(ANNA, three, LogFailures.WINDOW_FULL);
        succeed(ANNA, LogCalls.attest("@m", 1, Hash.ZERO, 0, true));
        succeed(ANNA, LogCalls.attest("@m", 2, Hash.ZERO, 0, true));
        assertThat(succeed(ANNA, three).getPlaced().getFirst()).isEqualTo(3);
    }

    @Test
    void termsAndExpiryApplyToEntriesOfTheTree() {
        fails(BEN, batch(entry("x")), LogFailuresV2.NOT_A_WRITER);
        succeed(ANNA, LogCalls.share(LOG, List.of("ben"), Duration.ofMinutes(1), true));
        succeed(BEN, batch(entry("early")));
        pass(Duration.ofSeconds(30));
        append(1_000);

        assertThat(succeed(ANNA, LogCalls.trim(LOG, 9)).getTrimmed().getCount()).isZero();
        pass(Duration.ofSeconds(30));
        assertThat(texts()).hasSize(1_000);
        assertThat(usage("ben").getEntries()).isZero();
        pass(Duration.ofSeconds(30));
        assertThat(texts()).isEmpty();
    }

    @Test
    void dataCountsOnceAgainstTheBudgetAndATrimIsFree() {
        chain = new MemberChain(chain.genesis().withStorageBudget(new StorageBudget(1 << 20, DAY)), MODULES);
        LongSupplier balance = () -> chain.ledger().balances(chain.state()).at(Payer.general("anna"), chain.time());
        long before = balance.getAsLong();

        succeed(ANNA, batch(LOG, Collections.nCopies(200, entry("x".repeat(300)).build())));
        assertThat(before - balance.getAsLong()).isBetween(60_000L, 70_000L);

        before = balance.getAsLong();
        assertThat(succeed(ANNA, LogCalls.trim(LOG, 201)).getTrimmed().getCount())
                .isEqualTo(200);
        assertThat(balance.getAsLong()).isGreaterThan(before);
    }

    @Test
    void theDefaultsCarryAMillionLoneAppendsADayForAYear() {
        chain = new MemberChain(chain.genesis().withStorageBudget(new StorageBudget(1 << 20, DAY)), MODULES);
        Numbering.Builder first = Numbering.newBuilder()
                .setProducer(ProducerNames.temporary(chain.time().millis(), new byte[12]))
                .setLast(1);

        succeed(
                ANNA,
                BatchCalls.batch(Batch.newBuilder()
                        .setLog(LOG)
                        .setNumbering(first)
                        .addEntries(entry("x".repeat(300)))
                        .build()));

        long spent = (1 << 20) - chain.ledger().balances(chain.state()).at(Payer.general("anna"), chain.time());
        assertThat(spent).isBetween(300L, 300L + 2_200).isLessThan(StorageBudget.DEFAULT.bytes() / 1_000_000);
        assertThat(usage("anna").getBytes())
                .isLessThan(300 + 160)
                .isLessThan(settings().getMaxBytes() / 365_000_000);
    }

    @Test
    void anUpgradeKeepsEntriesAndIdsAndATrimCrossesIntoTheTree() {
        chain = chain(LogModuleV2.SCHEMA.spec(LogModuleV2.SCHEMA.settings()));
        succeed(ANNA, LogCalls.append(LOG, Bytes.ofText("old"), Optional.of("old"), Optional.empty()));
        assertThat(((TransactionResult.Failed) chain.apply(ANNA, batch(entry("x")))).code())
                .isEqualTo("MALFORMED_OPERATION");
        var upgrade = chain.propose(action -> action.getScheduleUpgradeBuilder()
                .setName("log-3")
                .setProtocolVersion(1)
                .addModulesBuilder()
                .setName("log")
                .setVersion(3));
        chain.approve(upgrade, "anna");
        MemberChain.lastResult(chain.apply(ANNA, Governance.declareReady(Proposals.id(upgrade))));
        chain.endEpoch();

        assertThat(succeed(ANNA, batch(entry("old").setId("old"), entry("new"), entry("newer")))
                        .getPlaced()
                        .getFirst())
                .isEqualTo(2);
        assertThat(texts()).containsExactly("old", "new", "newer");
        assertThat(entries().get(2).orElseThrow().entry().getPreviousHash())
                .isEqualTo(entries().get(1).orElseThrow().link());

        assertThat(succeed(ANNA, LogCalls.trim(LOG, 3)).getTrimmed().getCount()).isEqualTo(2);
        assertThat(texts()).containsExactly("newer");
        assertThat(usage("anna").getBytes())
                .isEqualTo(entries().get(3).orElseThrow().encoded().length);
    }

    @Test
    void malformedBatchesAreRefused() {
        LogProto.Header header = LogProto.Header.newBuilder().setName("h").build();
        for (Runnable call : List.<Runnable>of(
                () -> batch(),
                () -> batch(LOG, Collections.nCopies(1_025, entry("").build())),
                () -> batch(entry("a").setId("same"), entry("b").setId("same")),
                () -> batch(entry("").setId("i".repeat(257))),
                () -> batch(entry("").setGap(1)),
                () -> batch(entry("").setEntryKey(ByteString.copyFrom(new byte[1_025]))),
                () -> batch(entry("").addAllHeaders(Collections.nCopies(65, header))),
                () -> batch(entry("").addHeaders(LogProto.Header.getDefaultInstance())),
                () -> batch(entry("x".repeat(LogCalls.MAX_DATA_BYTES)).addHeaders(header)))) {
            assertThatIllegalArgumentException().isThrownBy(call::run);
        }
    }
}
