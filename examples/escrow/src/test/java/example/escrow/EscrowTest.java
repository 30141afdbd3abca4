package example.escrow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.chain.module.Operation;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.quorum.QuorumOperation;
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
    private static final String ALICE = ModuleTester.account("alice").toHex();
    private static final String BOB = ModuleTester.account("bob").toHex();
    private static final List<String> ELECTORS = List.of("buyer", "seller", "arbiter");
    private static final Settings SETTINGS =
            Settings.newBuilder().putBalances(ALICE, 100).build();

    private ModuleTester<Call, Hold, Query> escrow = ModuleTester.of(new Escrow(), SETTINGS);

    /** Registers the electors, and opens a decision. For brevity one sender owns them all. */
    private static Operation[] open(String topic, List<String> electors) {
        return open(topic, electors, BallotRule.withoutDeadline());
    }

    private static Operation[] open(String topic, List<String> electors, BallotRule ballot) {
        DecisionRules rules =
                new DecisionRules(new Electorate.Listed(electors), QuorumKind.SUPERMAJORITY, Weighting.EQUAL, ballot);
        return Stream.concat(
                        electors.stream().map(QuorumOperation.RegisterInstance::new),
                        Stream.of(new QuorumOperation.OpenDecision(topic, rules)))
                .toArray(Operation[]::new);
    }

    private static Operation[] decide(String topic, String value) {
        return Stream.of("seller", "arbiter")
                .map(elector -> new QuorumOperation.CastVote(elector, topic, value, Optional.empty()))
                .toArray(Operation[]::new);
    }

    private static Call hold(String id, long amount) {
        Terms.Builder terms = Terms.newBuilder().setId(id).setPayee(BOB).setAmount(amount);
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
        escrow.send("jury", open("order", ELECTORS));
        assertEquals(Escrow.NO_FUNDS.with(100), escrow.fails("alice", hold("order", 101)));
        escrow.call("alice", hold("order", 30));
        assertEquals("UNDECIDED", escrow.fails("bob", settle("order")).code());

        escrow.send("jury", decide("order", "pay"));
        assertEquals(Hold.Status.PAID, escrow.call("bob", settle("order")).getStatus());
        assertEquals("NOT_HELD", escrow.fails("bob", settle("order")).code());
        assertEquals(List.of(70L, 30L), List.of(balance(ALICE), balance(BOB)));
    }

    @Test
    void refundsOnAnyOtherResult() {
        escrow.send("jury", open("order", ELECTORS));
        escrow.call("alice", hold("order", 30));
        escrow.send("jury", decide("order", "refund"));

        assertEquals(Hold.Status.REFUNDED, escrow.call("bob", settle("order")).getStatus());
        assertEquals(100, balance(ALICE));
    }

    @Test
    void refusesADecisionOfOtherElectors() {
        escrow.send("bob", open("order", List.of("seller", "friend-1", "friend-2")));

        assertEquals("NOT_AGREED", escrow.fails("alice", hold("order", 30)).code());
    }

    @Test
    void refusesADecisionThatWouldRefundByExpiring() {
        escrow.send(
                "alice",
                open(
                        "order",
                        ELECTORS,
                        new BallotRule.Open(Optional.of(escrow.time().plus(Duration.ofHours(1))))));

        assertEquals("NOT_AGREED", escrow.fails("alice", hold("order", 30)).code());
    }

    @Test
    void aMalformedCallAndAnExceptionFailTheirTransactionsOnly() {
        escrow = ModuleTester.of(
                new Escrow(),
                SETTINGS.toBuilder().putBalances(BOB, Long.MAX_VALUE).build());
        escrow.send("jury", open("order", ELECTORS));
        escrow.send("jury", decide("order", "pay"));

        List<TransactionResult> results = escrow.block(
                escrow.transaction("alice", operation(hold("order", -1))),
                escrow.transaction("alice", operation(hold("order", 1)), operation(settle("order"))), // overflows
                escrow.transaction("alice", operation(hold("order", 5))));

        assertEquals("MALFORMED_OPERATION", ((TransactionResult.Failed) results.get(0)).code());
        assertEquals("MODULE_ERROR", ((TransactionResult.Failed) results.get(1)).code());
        assertEquals(95, balance(ALICE));
    }

    @Test
    void aMemberPaysByItsOperatorKeyAndOnlyUnderItsOwnNames() {
        Settings settings = Settings.newBuilder().putBalances("acme", 100).build();
        escrow = ModuleTester.ofMembers(new Escrow(), settings, "acme", "globex");
        List<String> electors = List.of("acme/buyer", "globex/seller");
        electors.forEach(elector -> escrow.registerInstance(elector, "order"));
        DecisionRules rules = new DecisionRules(
                new Electorate.Listed(electors),
                QuorumKind.SUPERMAJORITY,
                Weighting.EQUAL,
                BallotRule.withoutDeadline());
        escrow.send("acme/buyer", new QuorumOperation.OpenDecision("acme/order", rules));
        Terms.Builder terms = Terms.newBuilder().setId("acme/order").setDecision("acme/order");
        Call hold = Call.newBuilder()
                .setHold(terms.setPayee("globex").setAmount(30).addAllElectors(electors))
                .build();

        assertEquals("FOREIGN_ID", escrow.fails("globex", hold).code());
        assertEquals(Escrow.NO_FUNDS.with(0), escrow.fails("acme/buyer", hold));
        escrow.call("acme", hold);
        for (String elector : electors) {
            escrow.send(elector, new QuorumOperation.CastVote(elector, "acme/order", "pay", Optional.empty()));
        }
        escrow.call("globex/seller", settle("acme/order"));
        assertEquals(List.of(70L, 30L), List.of(balance("acme"), balance("globex")));
    }

    @TestFactory
    Stream<DynamicTest> noFaultCreatesOrLosesMoney() {
        return ModuleCluster.of(new Escrow(), SETTINGS)
                .workload(step -> {
                    String id = "order-" + step.random(20);
                    switch (step.random(4)) {
                        case 0 -> step.submit("jury", open(id, ELECTORS));
                        case 1 -> step.submit("alice", operation(hold(id, 1 + step.random(10))));
                        case 2 -> step.submit("jury", decide(id, step.pick(List.of("pay", "refund"))));
                        default -> step.submit("bob", operation(settle(id)));
                    }
                })
                .invariant(state -> {
                    long total = 0;
                    for (String account : List.of(ALICE, BOB)) {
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
