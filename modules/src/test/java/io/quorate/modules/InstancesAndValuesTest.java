package io.quorate.modules;

import static io.quorate.modules.LedgerTestChain.ANNA;
import static io.quorate.modules.LedgerTestChain.BEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Failure;
import io.quorate.modules.LedgerQueries.ValueView;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.RegisterInstance;
import io.quorate.modules.quorum.QuorumResult;
import io.quorate.modules.values.KvOperation.DeleteValue;
import io.quorate.modules.values.KvOperation.Expected;
import io.quorate.modules.values.KvOperation.PutValue;
import io.quorate.modules.values.KvResult;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** ledger.md, Transactions: RegisterInstance, PutValue, DeleteValue; and the limits per sender. */
class InstancesAndValuesTest {
    private final LedgerTestChain chain = LedgerTestChain.fresh();

    @Test
    void registeringAgainByTheSameKeyChangesNothing() {
        assertThat(chain.succeed(ANNA, new RegisterInstance("i")))
                .isEqualTo(new QuorumResult.Registered("i", ANNA, true));
        LedgerQueries.InstanceView first = chain.queries().instance("i").orElseThrow();

        assertThat(chain.succeed(ANNA, new RegisterInstance("i")))
                .isEqualTo(new QuorumResult.Registered("i", ANNA, false));
        assertThat(chain.queries().instance("i")).contains(first);
        assertThat(first.height()).isEqualTo(new Height(1));
        assertThat(chain.queries().summary().instances()).isEqualTo(1);
    }

    @Test
    void aRegisteredInstanceCannotBeTakenByAnotherKey() {
        chain.succeed(ANNA, new RegisterInstance("i"));

        assertThat(chain.fail(BEN, new RegisterInstance("i"))).isEqualTo(FailureCode.INSTANCE_TAKEN);
        assertThat(chain.queries().instance("i").orElseThrow().publicKey()).isEqualTo(ANNA);
    }

    @Test
    void theFirstWriterOfAKeyOwnsItUntilItDeletesIt() {
        assertThat(chain.succeed(ANNA, put("k", "1"))).isEqualTo(new KvResult.Put("k", true));
        assertThat(chain.succeed(ANNA, put("k", "2"))).isEqualTo(new KvResult.Put("k", false));
        assertThat(chain.queries().value("k")).contains(new ValueView("k", Bytes.ofText("2"), ANNA, chain.height()));

        assertThat(chain.fail(BEN, put("k", "3"))).isEqualTo(FailureCode.NOT_OWNER);
        assertThat(chain.fail(BEN, delete("k"))).isEqualTo(FailureCode.NOT_OWNER);

        assertThat(chain.succeed(ANNA, delete("k"))).isEqualTo(new KvResult.Deleted("k"));
        assertThat(chain.queries().value("k")).isEmpty();
        assertThat(chain.succeed(BEN, put("k", "4"))).isEqualTo(new KvResult.Put("k", true));
    }

    @Test
    void aKeyWithoutAValueCannotBeDeleted() {
        assertThat(chain.fail(ANNA, delete("k"))).isEqualTo(FailureCode.NO_SUCH_KEY);
    }

    @Test
    void aCompareAndSetNeedsTheValueItExpects() {
        Expected absent = new Expected.Absent();
        Expected one = new Expected.Present(Bytes.ofText("1"));
        assertThat(chain.fail(ANNA, put("k", "1", one))).isEqualTo(FailureCode.VALUE_MISMATCH);

        chain.succeed(ANNA, put("k", "1", absent));
        assertThat(chain.fail(ANNA, put("k", "2", absent))).isEqualTo(FailureCode.VALUE_MISMATCH);

        chain.succeed(ANNA, put("k", "2", one));
        assertThat(chain.fail(ANNA, put("k", "3", one))).isEqualTo(FailureCode.VALUE_MISMATCH);
        assertThat(chain.fail(ANNA, new DeleteValue("k", Optional.of(Bytes.ofText("1")))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);
        assertThat(chain.fail(BEN, put("k", "3", one)))
                .as("the owner comes first")
                .isEqualTo(FailureCode.NOT_OWNER);

        chain.succeed(ANNA, new DeleteValue("k", Optional.of(Bytes.ofText("2"))));
        assertThat(chain.queries().value("k")).isEmpty();
    }

    @Test
    void anEmptyValueIsNotAbsent() {
        chain.succeed(ANNA, put("k", ""));

        assertThat(chain.queries().value("k").orElseThrow().value().length()).isZero();
        assertThat(chain.fail(ANNA, put("k", "1", new Expected.Absent()))).isEqualTo(FailureCode.VALUE_MISMATCH);
    }

    @Test
    void aFailedOperationUndoesOnlyItsOwnTransaction() {
        List<TransactionResult> results = chain.block(
                chain.transaction(ANNA, put("before", "1")),
                chain.transaction(ANNA, put("a", "1"), new RegisterInstance("i"), delete("missing"), put("b", "1")),
                chain.transaction(ANNA, put("after", "1")));

        assertThat(results.get(0)).isInstanceOf(TransactionResult.Ok.class);
        assertThat(results.get(1)).isInstanceOfSatisfying(TransactionResult.Failed.class, failed -> {
            assertThat(failed.operation()).isEqualTo(2);
            assertThat(failed.code()).isEqualTo("NO_SUCH_KEY");
        });
        assertThat(results.get(2)).isInstanceOf(TransactionResult.Ok.class);
        assertThat(chain.queries().value("a")).isEmpty();
        assertThat(chain.queries().instance("i")).isEmpty();
        assertThat(chain.queries().summary().keys()).isEqualTo(2);
        assertThat(chain.queries().usage(ANNA).keys()).isEqualTo(2);
    }

    @Test
    void aMalformedOperationIsReportedBeforeOtherFailures() {
        TransactionResult result = chain.block(chain.transactionOf(
                        ANNA,
                        chain.time().plus(LedgerTestChain.MINUTE),
                        List.of(delete("missing").encode(), new RegisterInstance("i").encode(), new byte[] {99})))
                .get(0);

        assertThat(result).isInstanceOfSatisfying(TransactionResult.Failed.class, failed -> {
            assertThat(failed.operation()).isEqualTo(2);
            assertThat(failed.code()).isEqualTo("MALFORMED_OPERATION");
            assertThat(Failure.of(failed).details()).isEmpty();
        });
    }

    @Test
    void limitsPerSenderAreEnforced() {
        LedgerTestChain small =
                new LedgerTestChain(new LedgerTerms(2, 1, 2, 10_000, LedgerTerms.DEFAULT.retention(), List.of()));
        small.succeed(ANNA, new RegisterInstance("a"), new RegisterInstance("b"), new RegisterInstance("a"));
        assertThat(small.fail(ANNA, new RegisterInstance("c"))).isEqualTo(FailureCode.TOO_MANY_INSTANCES);

        small.succeed(ANNA, put("a", "1"), put("b", "1"), put("a", "2"));
        assertThat(small.fail(ANNA, put("c", "1"))).isEqualTo(FailureCode.TOO_MANY_KEYS);
        small.succeed(ANNA, delete("a"), put("c", "1"));

        small.succeed(ANNA, vote("a", "one"));
        assertThat(small.fail(ANNA, vote("a", "two"))).isEqualTo(FailureCode.TOO_MANY_OPEN_DECISIONS);
        small.succeed(ANNA, new CastVote("a", "of one", "yes", Optional.of(1)));
        small.succeed(ANNA, vote("b", "one"));
        small.succeed(ANNA, vote("a", "two"));

        small.succeed(BEN, new RegisterInstance("c"), put("d", "1"));
        assertThat(small.queries().usage(ANNA).openDecisions()).isEqualTo(1);
    }

    @Test
    void theOpenersChargeIsReleasedWhenAnotherSenderClosesTheDecision() {
        chain.succeed(ANNA, new RegisterInstance("a"), vote("a", "one"));
        assertThat(chain.queries().usage(ANNA).openDecisions()).isEqualTo(1);

        chain.succeed(BEN, new RegisterInstance("b"), vote("b", "one"));
        assertThat(chain.queries().usage(ANNA).openDecisions()).isZero();
        assertThat(chain.queries().usage(BEN).openDecisions()).isZero();
    }

    @Test
    void bytesOfStateAreChargedAndReleased() {
        LedgerTestChain small =
                new LedgerTestChain(new LedgerTerms(10, 10, 10, 400, LedgerTerms.DEFAULT.retention(), List.of()));
        small.succeed(ANNA, put("key", "v".repeat(397)));
        assertThat(small.queries().usage(ANNA)).isEqualTo(new Usage(0, 0, 1, 400));
        assertThat(small.fail(ANNA, put("key", "v".repeat(398)))).isEqualTo(FailureCode.STATE_QUOTA_EXCEEDED);
        assertThat(small.fail(ANNA, put("k", ""))).isEqualTo(FailureCode.STATE_QUOTA_EXCEEDED);

        small.succeed(ANNA, put("key", "short"));
        assertThat(small.queries().usage(ANNA)).isEqualTo(new Usage(0, 0, 1, 8));
        small.succeed(ANNA, delete("key"));
        assertThat(small.queries().usage(ANNA)).isEqualTo(Usage.NONE);

        small.succeed(ANNA, new RegisterInstance("i"));
        int left = 400 - 33 - (64 + 1) - (128 + 5);
        assertThat(small.fail(ANNA, new CastVote("i", "topic", "v".repeat(left + 1), Optional.empty())))
                .isEqualTo(FailureCode.STATE_QUOTA_EXCEEDED);
        small.succeed(ANNA, new CastVote("i", "topic", "v".repeat(left), Optional.empty()));
        assertThat(small.queries().usage(ANNA)).isEqualTo(new Usage(1, 1, 0, 400));
    }

    private static PutValue put(String key, String value) {
        return new PutValue(key, Bytes.ofText(value), Optional.empty());
    }

    private static PutValue put(String key, String value, Expected expected) {
        return new PutValue(key, Bytes.ofText(value), Optional.of(expected));
    }

    private static DeleteValue delete(String key) {
        return new DeleteValue(key, Optional.empty());
    }

    private static CastVote vote(String instance, String topic) {
        return new CastVote(instance, topic, "yes", Optional.empty());
    }
}
