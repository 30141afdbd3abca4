package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.BuiltInTestChain.BEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableKeys;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.queries.Usage;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.StoredValue;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** ledger.md, Transactions: PutValue and DeleteValue; and the quotas of a member. */
class ValuesAndQuotasTest {
    private final BuiltInTestChain chain = BuiltInTestChain.fresh();

    @Test
    void onlyItsMemberWritesAndDeletesAKey() {
        assertThat(chain.succeed(ANNA, put("anna/k", "1")))
                .isEqualTo(KvProto.Result.newBuilder().setCreated("anna/k").build());
        assertThat(chain.succeed(ANNA, put("anna/k", "2")))
                .isEqualTo(KvProto.Result.newBuilder().setReplaced("anna/k").build());
        assertThat(chain.value("anna/k")).contains(new StoredValue(Bytes.ofText("2"), ANNA, chain.height()));

        assertThat(chain.fail(BEN, put("anna/k", "3"))).isEqualTo(FailureCode.NOT_OWNER);
        assertThat(chain.fail(BEN, delete("anna/k"))).isEqualTo(FailureCode.NOT_OWNER);

        assertThat(chain.succeed(ANNA, delete("anna/k")))
                .isEqualTo(KvProto.Result.newBuilder().setDeleted("anna/k").build());
        assertThat(chain.value("anna/k")).isEmpty();
        assertThat(chain.fail(BEN, put("anna/k", "4"))).isEqualTo(FailureCode.NOT_OWNER);
    }

    @Test
    void admissionReadsTheValuesOfATransactionAhead() {
        assertThat(valuesReadByAdmission(put("anna/new", "1"), delete("anna/old")))
                .containsExactly("kv/values/anna/new", "kv/values/anna/old");
    }

    @Test
    void admissionReadsAtMost32Values() {
        Operation[] many =
                IntStream.range(0, 100).mapToObj(at -> put("anna/" + at, "1")).toArray(Operation[]::new);

        assertThat(valuesReadByAdmission(many)).hasSize(32);
    }

    private List<String> valuesReadByAdmission(Operation... operations) {
        List<String> read = new ArrayList<>();
        ReadableState watched = key -> {
            TableKeys.path(key).filter(path -> path.startsWith("kv/")).ifPresent(read::add);
            return chain.state().get(key);
        };
        assertThat(chain.ledger().checkAdmission(watched, chain.time(), chain.transaction(ANNA, operations)))
                .isEmpty();
        return read;
    }

    @Test
    void aKeyWithoutAValueCannotBeDeleted() {
        assertThat(chain.fail(ANNA, delete("anna/k"))).isEqualTo(FailureCode.NO_SUCH_KEY);
    }

    @Test
    void aCompareAndSetNeedsTheValueItExpects() {
        assertThat(chain.fail(ANNA, KvCalls.putIfEqual("anna/k", Bytes.ofText("1"), Bytes.ofText("1"))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);

        chain.succeed(ANNA, KvCalls.putIfAbsent("anna/k", Bytes.ofText("1")));
        assertThat(chain.fail(ANNA, KvCalls.putIfAbsent("anna/k", Bytes.ofText("2"))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);

        chain.succeed(ANNA, KvCalls.putIfEqual("anna/k", Bytes.ofText("2"), Bytes.ofText("1")));
        assertThat(chain.fail(ANNA, KvCalls.putIfEqual("anna/k", Bytes.ofText("3"), Bytes.ofText("1"))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);
        assertThat(chain.fail(ANNA, KvCalls.deleteIfEqual("anna/k", Bytes.ofText("1"))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);
        assertThat(chain.fail(BEN, KvCalls.putIfEqual("anna/k", Bytes.ofText("3"), Bytes.ofText("1"))))
                .as("the owner comes first")
                .isEqualTo(FailureCode.NOT_OWNER);

        chain.succeed(ANNA, KvCalls.deleteIfEqual("anna/k", Bytes.ofText("2")));
        assertThat(chain.value("anna/k")).isEmpty();
    }

    @Test
    void anEmptyValueIsNotAbsent() {
        chain.succeed(ANNA, put("anna/k", ""));

        assertThat(chain.value("anna/k").orElseThrow().value().length()).isZero();
        assertThat(chain.fail(ANNA, KvCalls.putIfAbsent("anna/k", Bytes.ofText("1"))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);
    }

    @Test
    void aFailedOperationUndoesOnlyItsOwnTransaction() {
        List<TransactionResult> results = chain.block(
                chain.transaction(ANNA, put("anna/before", "1")),
                chain.transaction(
                        ANNA,
                        put("anna/a", "1"),
                        QuorumCalls.open("anna/t", DecisionRules.ofFirst(3)),
                        delete("anna/missing"),
                        put("anna/b", "1")),
                chain.transaction(ANNA, put("anna/after", "1")));

        assertThat(results.get(0)).isInstanceOf(TransactionResult.Ok.class);
        assertThat(results.get(1)).isInstanceOfSatisfying(TransactionResult.Failed.class, failed -> {
            assertThat(failed.operation()).isEqualTo(2);
            assertThat(failed.code()).isEqualTo("NO_SUCH_KEY");
        });
        assertThat(results.get(2)).isInstanceOf(TransactionResult.Ok.class);
        assertThat(chain.value("anna/a")).isEmpty();
        assertThat(chain.decision("anna/t")).isEmpty();
        assertThat(chain.queries().summary().keys()).isEqualTo(2);
        assertThat(chain.queries().usage("anna").keys()).isEqualTo(2);
    }

    @Test
    void aMalformedOperationIsReportedBeforeOtherFailures() {
        TransactionResult result = chain.block(chain.transactionOf(
                        ANNA,
                        chain.time().plus(BuiltInTestChain.MINUTE),
                        List.of(
                                delete("anna/missing").encode(),
                                put("anna/k", "1").encode(),
                                new byte[] {99})))
                .get(0);

        assertThat(result).isInstanceOfSatisfying(TransactionResult.Failed.class, failed -> {
            assertThat(failed.operation()).isEqualTo(2);
            assertThat(failed.code()).isEqualTo("MALFORMED_OPERATION");
            assertThat(Failure.of(failed).details()).isEmpty();
        });
    }

    @Test
    void theQuotasOfAMemberAreEnforced() {
        BuiltInTestChain small =
                new BuiltInTestChain(new BuiltInSettings(1, 2, 10_000, BuiltInSettings.DEFAULT.retention(), List.of()));
        small.register("anna/a", "anna/b");
        small.succeed(ANNA, put("anna/a", "1"), put("anna/b", "1"), put("anna/a", "2"));
        assertThat(small.fail(ANNA, put("anna/c", "1"))).isEqualTo(FailureCode.TOO_MANY_KEYS);
        small.succeed(ANNA, delete("anna/a"), put("anna/c", "1"));

        small.cast(vote("a", "one"));
        assertThat(small.refused(vote("a", "two"))).isEqualTo(FailureCode.TOO_MANY_OPEN_DECISIONS);
        small.cast(QuorumCalls.vote("anna/a", "anna/of one", "yes", Optional.of(1)));
        small.cast(vote("b", "one"));
        small.cast(vote("a", "two"));

        small.succeed(BEN, put("ben/d", "1"));
        assertThat(small.queries().usage("anna").openDecisions()).isEqualTo(1);
    }

    @Test
    void theOpenersChargeIsReleasedWhenAnotherMemberClosesTheDecision() {
        Poll poll = new Poll(chain, "ben/b").open(Poll.rules(Poll.listed("ben/b"), QuorumKind.MAJORITY));
        assertThat(chain.queries().usage("anna").openDecisions()).isEqualTo(1);

        poll.vote("ben/b=yes");
        assertThat(chain.queries().usage("anna").openDecisions()).isZero();
        assertThat(chain.queries().usage("ben").openDecisions()).isZero();
    }

    @Test
    void bytesOfStateAreChargedAndReleased() {
        BuiltInTestChain small =
                new BuiltInTestChain(new BuiltInSettings(10, 10, 400, BuiltInSettings.DEFAULT.retention(), List.of()));
        small.succeed(ANNA, put("anna/key", "v".repeat(392)));
        assertThat(small.queries().usage("anna")).isEqualTo(new Usage(0, 1, 400));
        assertThat(small.fail(ANNA, put("anna/key", "v".repeat(393)))).isEqualTo(FailureCode.STATE_QUOTA_EXCEEDED);
        assertThat(small.fail(ANNA, put("anna/k", ""))).isEqualTo(FailureCode.STATE_QUOTA_EXCEEDED);

        small.succeed(ANNA, put("anna/key", "short"));
        assertThat(small.queries().usage("anna")).isEqualTo(new Usage(0, 1, 13));
        small.succeed(ANNA, delete("anna/key"));
        assertThat(small.queries().usage("anna")).isEqualTo(Usage.NONE);

        small.register("anna/i");
        int left = 400 - (64 + "anna/i".length()) - (128 + "anna/topic".length());
        assertThat(small.refused(QuorumCalls.vote("anna/i", "anna/topic", "v".repeat(left + 1), Optional.empty())))
                .isEqualTo(FailureCode.STATE_QUOTA_EXCEEDED);
        small.cast(QuorumCalls.vote("anna/i", "anna/topic", "v".repeat(left), Optional.empty()));
        assertThat(small.queries().usage("anna")).isEqualTo(new Usage(1, 0, 400));
    }

    private static Operation put(String key, String value) {
        return KvCalls.put(key, Bytes.ofText(value));
    }

    private static Operation delete(String key) {
        return KvCalls.delete(key);
    }

    private static Operation vote(String instance, String topic) {
        return QuorumCalls.vote("anna/" + instance, "anna/" + topic, "yes", Optional.empty());
    }
}
