package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.BuiltInTestChain.BEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.queries.Usage;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** ledger.md, Transactions: decisions beside the key-value store, and the quotas of a member. */
class ValuesAndQuotasTest {
    private final BuiltInTestChain chain = BuiltInTestChain.fresh();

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
