package example.escrow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.chain.module.Operation;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.testkit.ModuleCluster;
import io.quorate.testkit.ModuleTester;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class EscrowTest {
    private static final String ORDER = "alice/order";
    private static final List<String> ELECTORS = List.of("alice/buyer", "bob/seller", "jury/arbiter");
    private static final Settings SETTINGS =
            Settings.newBuilder().putBalances("alice", 100).build();

    private ModuleTester<Call, Hold, Query> escrow = start(SETTINGS);

    private static ModuleTester<Call, Hold, Query> start(Settings settings) {
        ModuleTester<Call, Hold, Query> tester = ModuleTester.of(new Escrow(), settings, "alice", "bob", "jury");
        ELECTORS.forEach(elector -> tester.registerInstance(elector, "order"));
        return tester;
    }

    private static Operation open(String topic, List<String> electors) {
        return open(topic, electors, BallotRule.withoutDeadline());
    }

    private static Operation open(String topic, List<String> electors, BallotRule ballot) {
        DecisionRules rules =
                new DecisionRules(new Electorate.Listed(electors), QuorumKind.SUPERMAJORITY, Weighting.EQUAL, ballot);
        return QuorumCalls.open(topic, rules);
    }

    private static Operation vote(String elector, String topic, String value) {
        return QuorumCalls.vote(elector, topic, value, Optional.empty());
    }

    /** Two of the three electors vote for a value. */
    private void decide(String value) {
        ELECTORS.subList(1, 3).forEach(elector -> escrow.send(elector, vote(elector, ORDER, value)));
    }

    private static Call hold(String id, long amount) {
        Terms.Builder terms = Terms.newBuilder().setId(id).setPayee("bob").setAmount(amount);
        return Call.newBuilder()
                .setHold(terms.setDecision(id).addAllElectors(ELECTORS))
                .build();
    }

    private static Call settle(String id) {
        return Call.newBuilder().setSettle(id).build();
    }

    private static Operation operation(Call call) {
        return Operation.of(Escrow.NAME, call);
    }

    private long balance(String account) {
        return escrow.query(Query.newBuilder().setBalance(account).build(), Balance.class)
                .getAmount();
    }

    @Test
    void paysOutOnceWhenTheElectorsSaySo() {
        escrow.send("alice", open(ORDER, ELECTORS));
        assertEquals(Escrow.NO_FUNDS.with(100), escrow.fails("alice", hold(ORDER, 101)));
        escrow.call("alice", hold(ORDER, 30));
        assertEquals("UNDECIDED", escrow.fails("bob", settle(ORDER)).code());

        decide("pay");
        assertEquals(Hold.Status.PAID, escrow.call("bob", settle(ORDER)).getStatus());
        assertEquals("NOT_HELD", escrow.fails("bob", settle(ORDER)).code());
        assertEquals(List.of(70L, 30L), List.of(balance("alice"), balance("bob")));
    }

    @Test
    void refundsOnAnyOtherResult() {
        escrow.send("alice", open(ORDER, ELECTORS));
        escrow.call("alice", hold(ORDER, 30));
        decide("refund");

        assertEquals(Hold.Status.REFUNDED, escrow.call("bob", settle(ORDER)).getStatus());
        assertEquals(100, balance("alice"));
    }

    @Test
    void refusesADecisionOfOtherElectors() {
        escrow.send("alice", open(ORDER, List.of("alice/buyer")));

        assertEquals("NOT_AGREED", escrow.fails("alice", hold(ORDER, 30)).code());
    }

    @Test
    void refusesADecisionThatWouldRefundByExpiring() {
        escrow.send(
                "alice",
                open(
                        ORDER,
                        ELECTORS,
                        new BallotRule.Open(Optional.of(escrow.time().plus(Duration.ofHours(1))))));

        assertEquals("NOT_AGREED", escrow.fails("alice", hold(ORDER, 30)).code());
    }

    @Test
    void aMalformedCallAndAnExceptionFailTheirTransactionsOnly() {
        escrow = start(SETTINGS.toBuilder().putBalances("bob", Long.MAX_VALUE).build());
        escrow.send("alice", open(ORDER, ELECTORS));
        decide("pay");

        List<TransactionResult> results = escrow.block(
                escrow.transaction("alice", operation(hold(ORDER, -1))),
                escrow.transaction("alice", operation(hold(ORDER, 1)), operation(settle(ORDER))), // overflows
                escrow.transaction("alice", operation(hold(ORDER, 5))));

        assertEquals("MALFORMED_OPERATION", ((TransactionResult.Failed) results.get(0)).code());
        assertEquals("MODULE_ERROR", ((TransactionResult.Failed) results.get(1)).code());
        assertEquals(95, balance("alice"));
    }

    @Test
    void aMemberPaysByItsOperatorKeyAndOnlyUnderItsOwnNames() {
        escrow.send("alice/buyer", open(ORDER, ELECTORS));

        assertEquals("FOREIGN_ID", escrow.fails("bob", hold(ORDER, 30)).code());
        assertEquals(Escrow.NO_FUNDS.with(0), escrow.fails("alice/buyer", hold(ORDER, 30)));
        escrow.call("alice", hold(ORDER, 30));
        assertEquals(70, balance("alice"));
    }

    @Test
    void refundsIfThePayeeWasExpelled() {
        escrow.send("alice", open(ORDER, ELECTORS));
        escrow.call("alice", hold(ORDER, 30));
        decide("pay");
        escrow.expelMember("bob");

        assertEquals(Hold.Status.REFUNDED, escrow.call("alice", settle(ORDER)).getStatus());
        assertEquals(List.of(100L, 0L), List.of(balance("alice"), balance("bob")));
    }

    @Test
    void aBalanceSurvivesTheReplacementOfAnOperatorKey() {
        escrow.addOperatorKey("alice", "alice's new key");
        escrow.revokeKey("alice");

        escrow.send("alice's new key", open(ORDER, ELECTORS));
        assertEquals("alice", escrow.call("alice's new key", hold(ORDER, 30)).getPayer());
        assertEquals(70, balance("alice"));
    }

    @Test
    void aNewMemberBeginsWithoutFunds() {
        escrow.admitMember("carol");
        escrow.send("carol", open("carol/order", ELECTORS));

        assertEquals(Escrow.NO_FUNDS.with(0), escrow.fails("carol", hold("carol/order", 1)));
    }

    @Test
    void anUpgradeIndexesTheHoldsThatExistAlready() {
        escrow.send("alice", open(ORDER, ELECTORS), open("alice/second", ELECTORS));
        escrow.call("alice", hold(ORDER, 30));

        escrow = escrow.upgrade(new IndexedEscrow());
        escrow.call("alice", hold("alice/second", 5));

        assertEquals(List.of(ORDER, "alice/second"), IndexedEscrow.holdsFor(escrow.state(), "bob"));
        assertEquals(List.of(), IndexedEscrow.holdsFor(escrow.state(), "bo"));
        assertEquals(65, balance("alice"));
    }

    @TestFactory
    Stream<DynamicTest> noFaultCreatesOrLosesMoney() {
        return ModuleCluster.of(new Escrow(), SETTINGS)
                .workload(step -> {
                    String id = "alice/order-" + step.random(10);
                    String elector = step.pick(ELECTORS);
                    switch (step.random(4)) {
                        case 0 -> step.submit("alice", open(id, ELECTORS));
                        case 1 -> step.submit("alice", operation(hold(id, 1 + step.random(10))));
                        case 2 -> step.submit(elector, vote(elector, id, step.pick(List.of("pay", "refund"))));
                        default -> step.submit("bob", operation(settle(id)));
                    }
                })
                .invariant(state -> {
                    long total = 0;
                    for (String account : List.of("alice", "bob")) {
                        total += state.getOrDefault(Escrow.BALANCES, account).getAmount();
                    }
                    for (var entry : state.scan(Escrow.HOLDS, "", 20)) {
                        Hold hold = entry.getValue();
                        total += hold.getStatus() == Hold.Status.HELD
                                ? hold.getTerms().getAmount()
                                : 0;
                    }
                    assertEquals(100, total);
                })
                .seeds(3);
    }
}
