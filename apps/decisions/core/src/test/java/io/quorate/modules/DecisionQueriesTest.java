package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.chain.store.TableKeys;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionSummary;
import io.quorate.modules.decisions.queries.Summary;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.VotingPower;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DecisionQueriesTest {
    private final BuiltInTestChain chain = BuiltInTestChain.fresh();

    @Test
    void genesisCreatesTheValidatorsAccounts() {
        ValidatorAccount bob = new ChainQueries(chain.state())
                .validator(BuiltInTestChain.account("bob"))
                .orElseThrow();
        assertThat(bob.name()).isEqualTo("bob");
        assertThat(bob.keys().map(ValidatorAccount.Keys::current))
                .contains(BuiltInTestChain.votes("bob").publicKey());
        assertThat(bob.stake()).isEqualTo(new VotingPower(10));
        assertThat(bob.status()).isEqualTo(ValidatorStatus.ACTIVE);
        assertThat(new ChainQueries(chain.state())
                        .validatorOf(BuiltInTestChain.votes("bob").publicKey()))
                .contains(bob);
        assertThat(new ChainQueries(chain.state()).validator(ANNA)).isEmpty();
        assertThat(chain.queries().summary()).isEqualTo(Summary.EMPTY);
    }

    @Test
    void decisionsAreListedInPagesFromTheLatest() {
        chain.register("anna/i");
        for (int i = 0; i < 150; i++) {
            chain.cast(QuorumCalls.vote("anna/i", "anna/t" + i, "yes", Optional.of(i % 2 + 1)));
        }

        assertThat(chain.queries().latestDecisions(chain.time(), 0, 3))
                .extracting(DecisionSummary::topic)
                .containsExactly("anna/t149", "anna/t148", "anna/t147");
        assertThat(chain.queries().latestDecisions(chain.time(), 148, 10))
                .extracting(DecisionSummary::status)
                .containsExactly(Decision.Status.OPEN, Decision.Status.DECIDED);
        assertThat(chain.queries().latestDecisions(chain.time(), 0, Integer.MAX_VALUE))
                .hasSize(DecisionQueries.MAX_PAGE);
        assertThat(chain.queries().latestDecisions(chain.time(), Long.MAX_VALUE, 10))
                .isEmpty();
        assertThat(chain.queries().summary()).isEqualTo(new Summary(150, 75, 1, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> chain.queries().latestDecisions(chain.time(), -1, 1));
    }

    @Test
    void aMalformedNameIsNotFound() {
        assertThat(chain.decision("")).isEmpty();
        assertThat(chain.decision("\uD83D")).isEmpty();

        assertThat(chain.value("anna/k".repeat(5000))).isEmpty();
    }

    @Test
    void queriedEntriesAreProvenByTheStateRoot() {
        chain.register("anna/i")
                .succeed(
                        BuiltInTestChain.keyOf("anna/i"),
                        QuorumCalls.vote("anna/i", "anna/lunch", "soup", Optional.of(1)),
                        KvCalls.put("anna/k", Bytes.ofText("v")));

        byte[] decision = chain.entries().get(DecisionQueries.decisionKey("anna/lunch"));
        assertThat(Decision.fromBytes(decision).result(chain.time())).contains("soup");
        assertThat(chain.state()
                        .prove(DecisionQueries.decisionKey("anna/lunch"))
                        .includes(
                                chain.root(),
                                DecisionQueries.decisionKey("anna/lunch").toBytes(),
                                decision))
                .isTrue();
        byte[] value = chain.entries().get(TableKeys.of(KvModule.VALUES, "anna/k"));
        assertThat(chain.state()
                        .prove(TableKeys.of(KvModule.VALUES, "anna/k"))
                        .includes(
                                chain.root(),
                                TableKeys.of(KvModule.VALUES, "anna/k").toBytes(),
                                value))
                .isTrue();
        assertThat(chain.state()
                        .prove(TableKeys.of(KvModule.VALUES, "other"))
                        .excludes(
                                chain.root(),
                                TableKeys.of(KvModule.VALUES, "other").toBytes()))
                .isTrue();
    }
}
