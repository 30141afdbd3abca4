package io.quorate.simulator.check;

import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks ledger.md, Storage budget, with balances of its own. It ignores those in the state, and counts only the
 * encoded transactions and results of final blocks. That is less than the chain must charge, so a balance that is used
 * up here is used up on a correct chain too.
 */
public final class StorageBudgetCheck {
    private final Genesis genesis;
    private final Predicate<byte[]> prepaid;
    private final Map<Payer, Double> spent = new LinkedHashMap<>();
    private StorageBudget budget;
    private long lastMillis;

    /** @param prepaid whether an encoded operation of an application is free if it succeeds */
    public StorageBudgetCheck(Genesis genesis, Predicate<byte[]> prepaid) {
        this.genesis = genesis;
        this.prepaid = prepaid;
        this.budget = genesis.storageBudget();
        this.lastMillis = genesis.time().millis();
    }

    /** Checks a final block, and reads the next budget from the state after it. Blocks come in order. */
    public void check(Commit commit, ReadableState state) {
        long now = commit.block().header().time().millis();
        double periods = (double) (now - lastMillis) / budget.period().toMillis();
        spent.replaceAll((payer, bytes) -> Math.max(0, bytes - periods * payer.capacity(budget)));
        lastMillis = now;
        Map<Payer, Double> before = new LinkedHashMap<>(spent);
        for (int at = 0; at < commit.results().size(); at++) {
            Transaction transaction = commit.block().transactions().get(at);
            TransactionResult result = commit.results().get(at);
            payer(state, transaction, result, prepaid).ifPresent(payer -> {
                if (before.getOrDefault(payer, 0.0) >= payer.capacity(budget)) {
                    throw new Violation(
                            Invariant.STORAGE_BUDGET,
                            commit.block() + " holds " + transaction + ", although " + payer.member()
                                    + " had used up its " + payer.capacity(budget) + " bytes");
                }
                spent.merge(payer, (double) transaction.size() + result.toBytes().length, Double::sum);
            });
        }
        StorageBudget next = new Configuration(genesis, state).parameters().storageBudget();
        if (!next.equals(budget)) {
            budget = next;
            spent.clear();
        }
    }

    /** The balance that certainly pays. The result of a failed owner request does not show who does. */
    static Optional<Payer> payer(
            ReadableState state, Transaction transaction, TransactionResult result, Predicate<byte[]> prepaid) {
        boolean succeeded = result instanceof TransactionResult.Ok;
        if (transaction.operations().size() == 1) {
            byte[] operation = transaction.operations().getFirst();
            Optional<OwnerRequest> request = Governance.ownerRequest(operation);
            if (request.isPresent()) {
                return request.filter(signed ->
                                succeeded && !signed.getActionsList().stream().allMatch(OwnerAction::hasRevokeKey))
                        .map(signed -> Payer.governance(signed.getMember()));
            }
            if (succeeded
                    && (SubmitEvidence.isAloneIn(transaction)
                            || InstanceKeyRules.isRevocation(operation)
                            || prepaid.test(operation)
                            || Operation.isFor(Governance.MODULE, operation))) {
                return Optional.empty();
            }
        }
        Sender sender = new Members(state).sender(transaction.sender());
        return sender instanceof Sender.Revoked revoked
                ? Optional.of(Payer.general(revoked.member().getName()))
                : sender.active().map(key -> Payer.general(key.member().getName()));
    }
}
