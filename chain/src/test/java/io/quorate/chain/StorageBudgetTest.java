package io.quorate.chain;

import static io.quorate.chain.MemberChain.OK;
import static io.quorate.chain.MemberChain.address;
import static io.quorate.chain.MemberChain.signed;
import static io.quorate.chain.MemberChain.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Payer;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** ledger.md, Storage budget. */
class StorageBudgetTest {
    /** Refills by one byte in each of the test chain's blocks, which are a second apart. */
    private static final StorageBudget BUDGET = new StorageBudget(86_400, Duration.ofDays(1));

    private static final String INVALID = "invalid block: BUDGET_EXHAUSTED";
    private static final Payer GENERAL = Payer.general("d");
    private static final Payer GOVERNANCE = Payer.governance("d");

    private final MemberChain chain = new MemberChain();

    @BeforeEach
    void limitStorage() {
        chain.genesis = chain.genesis.withStorageBudget(BUDGET);
        chain.install();
    }

    private long balance(Payer payer) {
        return chain.chain.balances(chain.state()).at(payer, chain.time);
    }

    /** A write of 60 KB into another member's namespace, which fails and touches no quota. */
    private static Operation junk() {
        return write("a/" + "x".repeat(60_000));
    }

    private void useUp(String key) {
        assertThat(chain.block(false, chain.transaction(key, junk()), chain.transaction(key, junk())))
                .isInstanceOf(Execution.class);
        assertThat(balance(GENERAL)).isNegative();
    }

    private Optional<Rejection> admission(Transaction transaction) {
        return chain.chain
                .checkInclusion(chain.state(), chain.time, transaction)
                .or(() -> chain.chain.checkAdmission(chain.state(), chain.time, transaction));
    }

    private static void setAddresses(OwnerAction.Builder action) {
        action.getSetAddressesBuilder();
    }

    private static void withdrawUnknown(OwnerAction.Builder action) {
        action.getWithdrawBuilder().setProposal(Proposals.bytes(Hash.ZERO));
    }

    @Test
    void failingTransactionsUseUpTheBudgetOfTheirMemberAlone() {
        assertThat(chain.send("d operator", junk())).isEqualTo("FORBIDDEN");
        assertThat(chain.send("d operator", junk())).isEqualTo("FORBIDDEN");

        assertThat(chain.send("d operator", junk())).isEqualTo(INVALID);
        assertThat(chain.send("d node")).isEqualTo(INVALID);
        assertThat(chain.send("a operator", write("a/note"))).isEqualTo(OK);
    }

    @Test
    void anEmptyTransactionSpendsItsSizeAndTheOverheads() {
        Transaction first = chain.transaction("d node");
        Transaction second = chain.transaction("d operator");

        chain.block(false, first, second);

        assertThat(balance(GENERAL)).isEqualTo(BUDGET.bytes() - first.size() - second.size() - 2 * 256 - 1_024);
    }

    @Test
    void aTransactionSpendsItsResultsWritesAndEvents() {
        Transaction note = chain.transaction("d operator", write("d/note"));
        chain.block(false, note);
        int result = "notes".length() + "v1 setting 0".length() + 6;
        int entry = "Mnotes/notes/d/note".length() + "v1 setting 0".length() + 2;
        assertThat(balance(GENERAL)).isEqualTo(BUDGET.bytes() - note.size() - result - entry - 256 - 1_024);

        Transaction registration = chain.transaction("c operator", chain.register("c/bot", "bot"));
        Execution execution = (Execution) chain.block(false, registration);
        int written = execution.changes().entries().entrySet().stream()
                .filter(change -> new String(change.getKey().toBytes(), StandardCharsets.UTF_8)
                        .matches("(?s)[MI]members/(?!balances).*"))
                .mapToInt(change -> change.getKey().length() + change.getValue().orElseThrow().length)
                .sum();
        int event = "members.key.added".length()
                + 64
                + "key instance c/bot member c role instance".replace(" ", "").length();
        assertThat(balance(Payer.general("c")))
                .isEqualTo(BUDGET.bytes()
                        - registration.size()
                        - ("members".length() + 2)
                        - written
                        - event
                        - 256
                        - 1_024);
    }

    @Test
    void aRefusalSaysExactlyWhenTheBalanceIsPositiveAgain() {
        useUp("d operator");
        Duration wait = admission(chain.transaction("d node"))
                .orElseThrow()
                .retryAfter()
                .orElseThrow();
        assertThat(wait).isEqualTo(Duration.ofSeconds(1 - balance(GENERAL)));

        chain.time = chain.time.plus(wait.minusMillis(1));
        assertThat(admission(chain.transaction("d node")).orElseThrow().retryAfter())
                .contains(Duration.ofMillis(1));
        chain.time = chain.time.plus(Duration.ofMillis(1));
        assertThat(admission(chain.transaction("d node"))).isEmpty();
        assertThat(chain.send("d node")).isEqualTo(OK);
    }

    @Test
    void balanceNeverExceedsTheBudgetOfOnePeriod() {
        useUp("d operator");
        chain.time = chain.time.plus(Duration.ofDays(36_500));

        assertThat(balance(GENERAL)).isEqualTo(BUDGET.bytes());
    }

    @Test
    void aThiefCannotBlockTheRevocationOfItsKey() {
        chain.send("d operator", chain.register("d/bot", "thief"));
        useUp("thief");
        long before = balance(GENERAL);

        assertThat(admission(chain.transaction("d operator", InstanceKeyRules.revoke("d/bot"))))
                .isEmpty();
        assertThat(chain.send("d operator", InstanceKeyRules.revoke("d/bot"))).isEqualTo(OK);
        assertThat(chain.send(
                        "d node",
                        signed(
                                chain.request(
                                        "d",
                                        action -> action.getRevokeKeyBuilder().setAddress(address("d operator"))),
                                "d owner")))
                .isEqualTo(OK);

        assertThat(balance(GENERAL)).isEqualTo(before + 2);
        assertThat(balance(GOVERNANCE)).isEqualTo(GOVERNANCE.capacity(BUDGET));
    }

    @Test
    void evidenceThatSucceedsIsFreeAtAnyBalance() {
        useUp("d operator");
        long before = balance(GENERAL);
        Operation evidence = chain.evidenceOperation("b", chain.epoch);

        assertThat(admission(chain.transaction("d node", evidence))).isEmpty();
        assertThat(chain.send("d node", evidence)).isEqualTo(OK);
        assertThat(balance(GENERAL)).isEqualTo(before + 1);
    }

    @Test
    void failedTransactionsOfTheReservedLaneAreChargedToTheGeneralBalance() {
        List<Operation> failing = List.of(
                InstanceKeyRules.revoke("d/nobody"),
                new SubmitEvidence(chain.invalidProposal("b", chain.epoch, 7, 1)),
                Governance.declareReady(Hash.ZERO),
                signed(chain.request("d", StorageBudgetTest::setAddresses), "d operator"),
                signed(chain.request("a", StorageBudgetTest::setAddresses), "d owner"));
        for (Operation operation : failing) {
            long before = balance(GENERAL);
            assertThat(chain.send("d operator", operation)).isNotIn(OK, INVALID);
            assertThat(balance(GENERAL)).isLessThan(before);
        }
        assertThat(balance(GOVERNANCE)).isEqualTo(GOVERNANCE.capacity(BUDGET));
        assertThat(balance(Payer.governance("a"))).isEqualTo(GOVERNANCE.capacity(BUDGET));

        useUp("d operator");
        for (Operation operation : failing) {
            assertThat(admission(chain.transaction("d operator", operation)).map(Rejection::code))
                    .contains("BUDGET_EXHAUSTED");
            assertThat(chain.send("d operator", operation)).isEqualTo(INVALID);
        }
    }

    @Test
    void aLeaderOmitsCopiesOfAFreeRevocationThatWouldMakeItsBlockInvalid() {
        chain.send("d operator", chain.register("d/bot", "bot"));
        useUp("d operator");
        Transaction first = chain.transaction("d operator", InstanceKeyRules.revoke("d/bot"));
        Transaction copy = chain.transaction("d operator", InstanceKeyRules.revoke("d/bot"));
        Transaction honest = chain.transaction("a operator", write("a/note"));
        List<Transaction> pending = List.of(first, copy, honest);
        BlockContext next =
                new BlockContext(new Height(9), chain.epoch, chain.time, chain.set, new ValidatorIndex(0), false);

        Execution proposed = (Execution) chain.chain.propose(chain.state(), next, pending, () -> Long.MAX_VALUE);

        assertThat(proposed.included(pending)).containsExactly(first, honest);
        assertThat(((Execution) chain.chain.execute(chain.state(), next, List.of(first, honest))).stateRoot())
                .isEqualTo(proposed.stateRoot());
        assertThat(chain.chain.execute(chain.state(), next, pending)).isInstanceOf(Outcome.Invalid.class);
    }

    @Test
    void anOwnerPaysForItsRequestsWhoeverCarriesThem() {
        useUp("d operator");

        assertThat(admission(chain.transaction(
                        "d node", signed(chain.request("d", StorageBudgetTest::withdrawUnknown), "d owner"))))
                .isEmpty();
        assertThat(chain.ask("d", StorageBudgetTest::withdrawUnknown)).isEqualTo("NOT_APPROVED");
        long afterFailure = balance(GOVERNANCE);
        assertThat(chain.send("d node", signed(chain.request("d", StorageBudgetTest::setAddresses), "d owner")))
                .isEqualTo(OK);

        assertThat(afterFailure).isLessThan(GOVERNANCE.capacity(BUDGET));
        assertThat(balance(GOVERNANCE)).isLessThan(afterFailure);
        assertThat(balance(Payer.general("a"))).isEqualTo(BUDGET.bytes());
    }

    @Test
    void anOwnerThatHasUsedUpItsBalanceCanOnlyRevoke() {
        assertThat(Stream.generate(() -> chain.ask("d", StorageBudgetTest::setAddresses))
                        .limit(300))
                .contains(INVALID);
        Operation request = signed(chain.request("d", StorageBudgetTest::setAddresses), "d owner");

        assertThat(admission(chain.transaction("b node", request)).orElseThrow().message())
                .contains("member d has used up its storage budget for governance");
        assertThat(chain.send("d operator", write("d/note"))).isEqualTo(OK);
        assertThat(chain.ask("d", action -> action.getRevokeKeyBuilder().setAddress(address("d operator"))))
                .isEqualTo(OK);
    }

    @Test
    void anInstanceKeyCannotSpendTheGovernanceBalance() {
        chain.send("d operator", chain.register("d/bot", "thief"));

        assertThat(chain.send("thief", signed(chain.request("d", StorageBudgetTest::setAddresses), "d owner")))
                .isEqualTo(OK);

        assertThat(balance(GOVERNANCE)).isEqualTo(GOVERNANCE.capacity(BUDGET));
    }

    @Test
    void aMemberDeclaresReadinessAlthoughItsGeneralBalanceIsUsedUp() {
        Proposal upgrade = chain.propose(
                action -> action.getScheduleUpgradeBuilder().setName("next").setProtocolVersion(1));
        chain.approve(upgrade, "a", "b", "c");
        useUp("d operator");

        assertThat(chain.send("d operator", Governance.declareReady(Proposals.id(upgrade))))
                .isEqualTo(OK);
        assertThat(balance(GOVERNANCE)).isLessThan(GOVERNANCE.capacity(BUDGET));
    }

    @Test
    void aProposalChangesTheBudgetFromTheNextEpochOn() {
        useUp("d operator");
        Proposal none = chain.propose(action ->
                action.getSetParametersBuilder().getParametersBuilder().setStorageBudgetBytes(0));
        assertThat(chain.ask("a", action -> action.setApprove(none))).isEqualTo("OUT_OF_RANGE");
        assertThat(chain.decide(action ->
                        action.getSetParametersBuilder().getParametersBuilder().setStorageBudgetBytes(1L << 40)))
                .isEqualTo(OK);
        assertThat(chain.send("d node")).isEqualTo(INVALID);

        chain.endEpoch();

        assertThat(chain.send("d node")).isEqualTo(OK);
    }
}
