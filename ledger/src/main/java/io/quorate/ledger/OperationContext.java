package io.quorate.ledger;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.work.Price;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.Failure.Detail;
import io.quorate.ledger.accounts.Summary;
import io.quorate.ledger.accounts.Usage;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.LedgerTerms;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.SortedMap;

/**
 * The context of an executing operation: the state after the operations before it, the rules, the block and the
 * transaction.
 *
 * @param events the list that new events are added to; discarded if the transaction fails
 */
record OperationContext(
        Overlay state, LedgerRules rules, BlockContext block, Transaction transaction, List<Event> events) {

    PublicKey sender() {
        return transaction.sender();
    }

    TransactionId transactionId() {
        return transaction.id();
    }

    /**
     * Charges the sender for more resources. Negative parts
     * release resources and never fail.
     *
     * @throws RefusedException if a limit would be exceeded
     */
    void charge(Usage more) {
        LedgerTerms limits = rules.limits();
        Usage now = Usage.of(state, sender()).plus(more);
        // ledger.md, Decisions: genesis bounds, per sender
        if (more.instances() > 0 && now.instances() > limits.instances()) {
            throw FailureReason.TOO_MANY_INSTANCES.refusal(Detail.of(limits.instances()));
        }
        if (more.openDecisions() > 0 && now.openDecisions() > limits.openDecisions()) {
            throw FailureReason.TOO_MANY_OPEN_DECISIONS.refusal(Detail.of(limits.openDecisions()));
        }
        if (more.keys() > 0 && now.keys() > limits.keys()) {
            throw FailureReason.TOO_MANY_KEYS.refusal(Detail.of(limits.keys()));
        }
        if (more.bytes() > 0 && now.bytes() > limits.bytes()) {
            throw FailureReason.STATE_QUOTA_EXCEEDED.refusal(Detail.of(limits.bytes()));
        }
        now.store(state, sender());
    }

    /** Charges for checks of signatures or keys, before they run: a cache or an early failure does not lower the price. */
    void chargeSignatures(int count) {
        boolean postQuantum = rules.votes().publicKeyLength() > Texts.ACCOUNT_BYTES;
        state.meter().charge(postQuantum ? Price.POST_QUANTUM_SIGNATURE : Price.SIGNATURE, count);
    }

    void release(PublicKey holder, Usage negative) {
        Usage.of(state, holder).plus(negative).store(state, holder);
    }

    void report(String event, SortedMap<String, String> fields) {
        events.add(new Event(event, fields));
    }

    void count(Summary more) {
        Summary.of(state).plus(more).store(state);
    }
}
