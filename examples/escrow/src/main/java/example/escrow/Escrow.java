package example.escrow;

import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import java.util.Map;

/** Holds an amount, and pays it out when a decision of the agreed electors says so. */
public final class Escrow implements ChainModule<Settings, Call, Hold, Query> {
    static final String NAME = "escrow";
    static final Table<Balance> BALANCES = Table.of(NAME, "balances", Balance.getDefaultInstance());
    static final Table<Hold> HOLDS = Table.sorted(NAME, "holds", Hold.getDefaultInstance());

    static final FailureReason NO_FUNDS = FailureReason.of("NO_FUNDS", "the balance is only {}");
    static final FailureReason FOREIGN_ID = FailureReason.of("FOREIGN_ID", "the sender may not write the name {}");
    static final FailureReason ID_TAKEN = FailureReason.of("ID_TAKEN", "hold {} exists already");
    static final FailureReason NOT_AGREED =
            FailureReason.of("NOT_AGREED", "{} is not a decision of these electors with the required rules");
    static final FailureReason NOT_HELD = FailureReason.of("NOT_HELD", "nothing is held as {}");
    static final FailureReason UNDECIDED = FailureReason.of("UNDECIDED", "decision {} is still open");

    @Override
    public ModuleSchema<Settings, Call, Hold, Query> schema() {
        return ModuleSchema.of(
                        NAME,
                        1,
                        Settings.getDefaultInstance(),
                        Call.getDefaultInstance(),
                        Hold.getDefaultInstance(),
                        Query.getDefaultInstance())
                .withTables(BALANCES, HOLDS)
                .withFailures(NO_FUNDS, FOREIGN_ID, ID_TAKEN, NOT_AGREED, NOT_HELD, UNDECIDED);
    }

    @Override
    public void initialize(Store store, Settings settings) {
        settings.getBalancesMap().forEach((account, amount) -> {
            checkPayment(account, amount);
            add(store, account, amount);
        });
    }

    @Override
    public void check(Call call) {
        Terms terms = call.getHold();
        for (String part : (call.hasHold() ? terms.getId() : call.getSettle()).split("/", 2)) {
            Identifiers.require("each part of the id of a hold", part);
        }
        if (call.hasHold()) {
            checkPayment(terms.getPayee(), terms.getAmount());
        }
    }

    @Override
    public Hold execute(CallContext context, Call call) {
        Hold hold = call.hasHold() ? hold(context, call.getHold()) : settle(context, call.getSettle());
        String id = hold.getTerms().getId();
        context.put(HOLDS, id, hold);
        context.emit("changed", Map.of("id", id, "status", hold.getStatus().name()));
        return hold;
    }

    @Override
    public Message query(ReadContext context, Query query) {
        return query.hasBalance()
                ? context.getOrDefault(BALANCES, query.getBalance())
                : context.get(HOLDS, query.getHold()).orElseThrow(() -> NOT_HELD.reject(query.getHold()));
    }

    private static Hold hold(CallContext context, Terms terms) {
        // Otherwise one member could occupy the ids of another.
        if (!context.mayWrite(terms.getId())) {
            throw FOREIGN_ID.reject(terms.getId());
        }
        if (context.get(HOLDS, terms.getId()).isPresent()) {
            throw ID_TAKEN.reject(terms.getId());
        }
        // The opener of a topic chooses its rules. So it must be opened first, and its rules are checked.
        Decisions.find(context, terms.getDecision())
                .map(Decision::rules)
                .filter(rules -> rules.quorum() == QuorumKind.SUPERMAJORITY && rules.weighting() == Weighting.EQUAL)
                .filter(rules -> rules.listsExactly(terms.getElectorsList()))
                // An expired decision refunds, so a deadline would let the payer take the amount back without a vote.
                .filter(rules -> rules.ballot().end().isEmpty())
                .orElseThrow(() -> NOT_AGREED.reject(terms.getDecision()));
        // A member's balance survives a change of its keys. Only its operator keys spend it.
        String payer =
                context.isOperator() ? context.member() : context.sender().toHex();
        add(context, payer, -terms.getAmount());
        return Hold.newBuilder().setTerms(terms).setPayer(payer).build();
    }

    private static Hold settle(CallContext context, String id) {
        Hold hold = context.get(HOLDS, id)
                .filter(found -> found.getStatus() == Hold.Status.HELD)
                .orElseThrow(() -> NOT_HELD.reject(id));
        Terms terms = hold.getTerms();
        Decision decision = Decisions.find(context, terms.getDecision()).orElseThrow();
        if (!decision.status(context.time()).isClosed()) {
            throw UNDECIDED.reject(decision.topic());
        }
        // An expelled member can send no call, so what it was paid would be lost for ever.
        boolean pay = decision.result(context.time()).filter("pay"::equals).isPresent()
                && !context.isExpelled(terms.getPayee());
        add(context, pay ? terms.getPayee() : hold.getPayer(), terms.getAmount());
        return hold.toBuilder()
                .setStatus(pay ? Hold.Status.PAID : Hold.Status.REFUNDED)
                .build();
    }

    private static void add(Store store, String account, long amount) {
        long before = store.getOrDefault(BALANCES, account).getAmount();
        long after = Math.addExact(before, amount);
        if (after < 0) {
            throw NO_FUNDS.reject(before);
        }
        store.put(BALANCES, account, Balance.newBuilder().setAmount(after).build());
    }

    private static void checkPayment(String account, long amount) {
        if (!account.matches("[A-Za-z0-9._-]{1,68}") || amount <= 0) {
            throw new IllegalArgumentException(
                    "an account is a member's name or a key in lower-case hex, and an amount is positive");
        }
    }
}
